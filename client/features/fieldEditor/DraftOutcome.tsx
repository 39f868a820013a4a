import { kindOf } from '#shared/reading/reader/entries.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { previewRowMove } from '#shared/writing/write.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Checkbox } from '../../ui/Field.tsx'
import type { EntryDraft } from './draft.ts'
import { changedSpans, MarkedSentences } from './MarkedSentences.tsx'
import { fieldFormWords } from './messages.ts'
import type { OpenedEntry } from './openEntry.ts'
import { type SaveObstacle, operationOf } from './saveFields.ts'
import './fieldsForm.css'

type DraftOutcomeProps = { draft: EntryDraft; onKeepSentence: (keeps: boolean) => void }

/** What the text will say, with the choice to leave the author's words as they are. */
export function DraftOutcome({ draft, onKeepSentence }: DraftOutcomeProps) {
  const words = useMessages(fieldFormWords)
  const { result, opened, keepsSentence } = draft
  // An item that moves to another month's row changes both rows, and leaves their months as they are.
  const rows = opened.entry.context.cell && previewRowMove(opened.typed, operationOf(draft))
  const changed =
    rows?.map(({ block, row, before, text }) => ({
      block,
      before: `${row} | ${before}`,
      text: `${row} | ${text}`,
    })) ??
    [{ block: opened.block, before: opened.entry.text, text: result.text }, ...result.cells].filter(
      ({ before, text }) => before !== text,
    )
  const replacesWords = result.replacesWords && !(rows && result.edits.length === 0)
  // A new title does not turn a sum that may be an income into a budget.
  const sum = opened.reading?.amount ? cellsOf(opened.reading, draft.lang).budget : ''
  const losesSum =
    sum !== '' && draft.words.budget === undefined && draft.reading !== undefined && !draft.reading.amount
  const retitles = result.cells.some(({ block }) => block === opened.entry.context.event?.name.block)
  if (changed.length === 0 && !keepsSentence) return null
  return (
    <div className="stack gap-1 fix-outcome">
      {changed.length > 0 && <p className="hint">{words.result}</p>}
      {changed.map(({ block, before, text }) => (
        <MarkedSentences key={block} text={text || words.none} marked={changedSpans(before, text)} />
      ))}
      {retitles && <p className="hint text-bad">{words.retitles}</p>}
      {result.dropped.map((reading, at) => (
        <p key={at} className="hint text-bad">
          {words.dropped[kindOf(reading)](cellsOf(reading, draft.lang).title)}
        </p>
      ))}
      {losesSum && <p className="hint text-bad">{words.unkeptSum(sum)}</p>}
      {(keepsSentence || replacesWords) && (
        <Checkbox label={words.keepSentence} checked={keepsSentence} onChange={onKeepSentence} />
      )}
    </div>
  )
}

/** Says that the entry was deleted or would be lost, or shows what a colleague wrote in the same place. */
export function ObstacleNote({ obstacle, opened }: { obstacle: SaveObstacle | null; opened: OpenedEntry }) {
  const words = useMessages(fieldFormWords)
  if (obstacle?.reason !== 'gone' && obstacle?.reason !== 'losesRow' && obstacle?.reason !== 'conflict')
    return null
  return (
    <div className="stack gap-1 fix-obstacle" role="alert" tabIndex={-1}>
      <p className="hint text-bad">{words[obstacle.reason]}</p>
      {obstacle.reason === 'conflict' && (
        <MarkedSentences text={obstacle.theirs} marked={changedSpans(opened.entry.text, obstacle.theirs)} />
      )}
    </div>
  )
}
