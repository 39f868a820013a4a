import { goalChips, itemChips } from '../../editor/readings/chips.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox, TextArea } from '../../ui/Field.tsx'
import type { Draft } from './draft.ts'
import { changedSpans, MarkedText } from './MarkedText.tsx'
import { fieldFormWords } from './messages.ts'
import type { OpenedEntry } from './openEntry.ts'
import type { Obstacle } from './saveFields.ts'
import './fieldsForm.css'

type DraftOutcomeProps = {
  /** What the writer makes of the fields. */
  proposed: Draft
  /** With the author's own text, once she has edited it. */
  edited: Draft | null
  onEdit: (text: string | null) => void
}

/** The resulting sentence, or the sentence for the author to edit. */
export function DraftOutcome({ proposed: { result, opened }, edited, onEdit }: DraftOutcomeProps) {
  const words = useMessages(fieldFormWords)
  if (result.outcome === 'manual') {
    const reading = edited?.reading
    const chips = reading === undefined ? [] : 'metric' in reading ? goalChips(reading) : itemChips(reading)
    return (
      <div className="stack gap-1 fix-outcome">
        <p className="hint text-warn">{words.manual}</p>
        <MarkedText text={result.text} marked={result.marked} />
        <TextArea
          label={words.ownText}
          data-fix="text"
          rows={3}
          value={(edited?.result ?? result).text}
          onChange={onEdit}
        />
        {edited && (
          <p className="row gap-1 hint">
            <span className="grow">
              {words.automatic(chips.map((chip) => chip.words).join(' · ') || words.none)}
            </span>
            <Button small onClick={() => onEdit(null)}>
              {words.backToFields}
            </Button>
          </p>
        )}
      </div>
    )
  }
  if (result.text === opened.entry.text) return null
  return (
    <div className="stack gap-1 fix-outcome">
      <p className="hint">{words.result}</p>
      <MarkedText text={result.text} marked={changedSpans(opened.entry.text, result.text)} />
    </div>
  )
}

type OtherEntriesProps = { draft: Draft; splits: boolean; onSplit: (splits: boolean) => void }

/** Names the other entries that a save would change. It stands by 保存, which never scrolls out of view. */
export function OtherEntries({ draft: { result }, splits, onSplit }: OtherEntriesProps) {
  const words = useMessages(fieldFormWords)
  if (result.outcome === 'manual' || result.alsoChanges.length === 0) return null
  const canSplit = result.splitAt !== null
  return (
    <div className="stack gap-1 fix-others">
      <p className="hint text-warn" role="status">
        {!(canSplit && splits) && words.alsoChanges(result.alsoChanges)}
      </p>
      {canSplit && <Checkbox label={words.split} checked={splits} onChange={onSplit} />}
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
