import { partialNote, SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { Totals } from '#shared/plugins/federation/schemas.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { exactFigure } from '../../i18n/readings.ts'

type Figure = readonly [label: string, value: number | Totals['work'] | null | undefined, unit?: string]

/** A review that the unit copied in is never shown as the federation's own. */
export function scoreFigures({ scores, reviews, scored }: Totals): Figure[] {
  const { score, noted } = messagesNow(PROGRESS_WORDS)
  const words = messagesNow(SCORE_WORDS)
  const partial = (count: number | undefined): string => {
    const note = partialNote(words, count, scored?.all)
    return note && noted('', note).trim()
  }
  return [
    [score.self, scores?.self, partial(scored?.self)],
    [score.review, reviews.own, partial(scored?.own)],
    [words.copied, reviews.copied, partial(scored?.copied)],
  ]
}

function format([label, value = null, unit = '']: Figure): string[] {
  if (typeof value === 'number') return [`${label} ${exactFigure(value, unit, ' ')}`]
  return value && value.total > 0 ? [`${label} ${value.done}/${value.total}`] : []
}

/** Labelled figures in a line. Leaves out those that the document does not have. */
export function LabelledFigures({ figures, className = '' }: { figures: Figure[]; className?: string }) {
  return (
    <span className={`row federation-figures ${className}`}>
      {figures.flatMap(format).map((text) => (
        <span key={text}>{text}</span>
      ))}
    </span>
  )
}
