import { useMessages } from '../../i18n/messages.ts'
import { Checkbox } from '../../ui/Field.tsx'
import type { Draft } from './draft.ts'
import { changedSpans, MarkedText } from './MarkedText.tsx'
import { fieldFormWords } from './messages.ts'
import type { OpenedEntry } from './openEntry.ts'
import type { Obstacle } from './saveFields.ts'
import './fieldsForm.css'

type DraftOutcomeProps = { draft: Draft; onKeepSentence: (keeps: boolean) => void }

/** What the text will say, with the choice to leave the author's words as they are. */
export function DraftOutcome({
  draft: { result, opened, keepsSentence },
  onKeepSentence,
}: DraftOutcomeProps) {
  const words = useMessages(fieldFormWords)
  const changed = [
    { block: opened.block, before: opened.entry.text, text: result.text },
    ...result.cells,
  ].filter(({ before, text }) => before !== text)
  if (changed.length === 0 && !keepsSentence) return null
  return (
    <div className="stack gap-1 fix-outcome">
      {changed.length > 0 && <p className="hint">{words.result}</p>}
      {changed.map(({ block, before, text }) => (
        <MarkedText key={block} text={text || words.none} marked={changedSpans(before, text)} />
      ))}
      {(keepsSentence || result.replacesWords) && (
        <Checkbox label={words.keepSentence} checked={keepsSentence} onChange={onKeepSentence} />
      )}
    </div>
  )
}

/** Says that the entry was deleted, or shows what a colleague wrote in the same place. */
export function ObstacleNote({ obstacle, opened }: { obstacle: Obstacle | null; opened: OpenedEntry }) {
  const words = useMessages(fieldFormWords)
  if (obstacle?.reason !== 'gone' && obstacle?.reason !== 'conflict') return null
  return (
    <div className="stack gap-1 fix-obstacle" role="alert" tabIndex={-1}>
      <p className="hint text-bad">{words[obstacle.reason]}</p>
      {obstacle.reason === 'conflict' && (
        <MarkedText text={obstacle.theirs} marked={changedSpans(opened.entry.text, obstacle.theirs)} />
      )}
    </div>
  )
}
