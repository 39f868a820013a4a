import type { ReactNode } from 'react'
import type { FieldChange } from '#shared/documents/fieldChanges/compareFields.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { type BlockDifference, ownShape } from '#shared/plan/compare/difference.ts'
import type { DiffPiece } from '#shared/plan/compare/wordDifference.ts'
import { ChangedImages, hasImages } from '../../ui/files/ChangedImages.tsx'
import { historyWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Pieces } from '../../ui/Redline.tsx'
import { FieldLines } from '../fieldChanges/FieldLines.tsx'
import './history.css'

/** Unchanged blocks shown on each side of a change. */
const CONTEXT_BLOCKS = 1

type Shown = { change: BlockDifference; fields: readonly FieldChange[] }
type Row = ({ kind: 'change' } & Shown) | { kind: 'collapsed'; count: number }

/** Collapses runs of unchanged blocks into a count, unless `showAll`. */
function toRows(changes: readonly Shown[], showAll: boolean): Row[] {
  const rows: Row[] = []
  for (const [index, shown] of changes.entries()) {
    const near = changes.slice(Math.max(0, index - CONTEXT_BLOCKS), index + CONTEXT_BLOCKS + 1)
    const last = rows.at(-1)
    if (showAll || near.some(({ change, fields }) => change.kind !== 'same' || fields.length > 0))
      rows.push({ kind: 'change', ...shown })
    else if (last?.kind === 'collapsed') last.count += 1
    else rows.push({ kind: 'collapsed', count: 1 })
  }
  return rows
}

/** A block's shape without what its fields show. */
const formatOf = (block: Block): string => ownShape({ ...block, months: [], fix: null })

const piecesOf = (change: BlockDifference): readonly DiffPiece[] => {
  if (change.kind === 'changed') return change.pieces
  if (change.kind === 'added') return [{ kind: 'added', text: change.after.text }]
  return [{ kind: change.kind, text: change.before.text }]
}

type ChangesProps = {
  changes: readonly BlockDifference[]
  fieldsOf: (change: BlockDifference) => readonly FieldChange[]
  /** Also show unchanged blocks. */
  showAll: boolean
  /** Shown below each changed block. */
  footer?: (change: BlockDifference) => ReactNode
}

/** A labelled redline between a version and the current text. */
export function ChangeList({ changes, fieldsOf, showAll, footer }: ChangesProps) {
  const words = useMessages(historyWords)
  const lang = usePlanLang()
  const labelsOf = ({ change, fields }: Shown): string[] => {
    if (change.kind === 'same') return []
    if (change.kind !== 'changed') return [words[change.kind]]
    const isReworded = change.pieces.some(({ kind }) => kind !== 'same')
    const isReshaped =
      change.reshaped && (fields.length === 0 || formatOf(change.before) !== formatOf(change.after))
    return [
      ...(isReworded || (fields.length > 0 && !change.moved) ? [words.changed] : []),
      ...(change.moved ? [words.moved] : []),
      ...(isReshaped ? [words.reshaped] : []),
    ]
  }
  const shown = changes.map((change) => ({ change, fields: fieldsOf(change) }))
  return (
    <ol className="list box divided prewrap history-changes" aria-label={words.legend}>
      {toRows(shown, showAll).map((row, index) =>
        row.kind === 'collapsed' ? (
          <li key={index} className="history-rest hint">
            {words.unchanged(row.count)}
          </li>
        ) : (
          <li
            key={index}
            data-change={row.change.kind}
            data-kind={row.change.kind === 'removed' ? row.change.before.kind : row.change.after.kind}
          >
            {labelsOf(row).map((label) => (
              <span key={label} className="panel-chip outlined">
                {label}
              </span>
            ))}
            <span lang={lang}>
              <ChangeText change={row.change} />
              <ChangedImages change={row.change} />
            </span>
            <FieldLines fields={row.fields} />
            {row.change.kind !== 'same' && footer?.(row.change)}
          </li>
        ),
      )}
    </ol>
  )
}

function ChangeText({ change }: { change: BlockDifference }) {
  const pieces = piecesOf(change)
  const words = useMessages(historyWords)
  if (pieces.every(({ text }) => text.trim() === ''))
    return !hasImages(change) && <span className="soft">{words.emptyLine}</span>
  return <Pieces pieces={pieces} />
}
