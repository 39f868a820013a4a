import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import type { BlockSpan, EntryRef, RowRef } from '#shared/writing/operations.ts'
import { entryRefOf, readingsIn } from '../../editor/readings/entryRefs.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { messagesNow, useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuSeparator } from '../../ui/Menu.tsx'
import type { AnswerSubject } from '../answers/lines.ts'
import type { ChipAction, ChipLine, RowChip } from './chip.ts'
import type { ChipsOfPlan } from './chipSource.ts'
import { entryAtCursor } from './entryAtCursor.ts'
import { chipWords } from './messages.ts'

type Props = {
  editor: Editor
  typed: TypedPlanState
  subject: AnswerSubject
  chips: ChipsOfPlan
  onAction: (action: ChipAction) => void
}

function entryOfSubject(
  { editor, typed, subject: { scope } }: Props,
  words: BlockSpan,
): EntryRef | undefined {
  const readings = readingsIn(typed.plan, words.block)
  const own = readings.find((one) => overlap(quoteSpan(one), words))
  return (scope === 'words' ? null : entryAtCursor(editor)) ?? (own && entryRefOf(own, readings))
}

const rowOfChip = ({ action }: RowChip): RowRef | undefined => ('row' in action ? action.row : undefined)

/** The chips of the cursor's row, and those that no cursor tells apart: the line's costs and offers. */
function itemsOf({ title, chips }: ChipLine, entry: EntryRef | undefined, isWhole: boolean): RowChip[] {
  const row = chips.map(rowOfChip).find((one) => one !== undefined)
  const isEntry = row !== undefined && row.kind !== 'cost'
  if (isEntry ? row.kind !== entry?.kind || row.index !== entry.index : !isWhole) return []
  const { noted } = messagesNow(commonWords)
  const isOneOfSeveral = chips.some(({ action }) => action.type === 'line' && action.words)
  // The menu itself has the line's sums and its kind.
  const own = chips.filter(({ action, look }) =>
    action.type === 'line' ? isWhole && action.words && look !== 'kind' : action.type !== 'sum',
  )
  return own.map((chip) =>
    chip.look === 'more' || (row?.kind === 'cost' && isOneOfSeveral)
      ? { ...chip, label: noted(chip.label, title) }
      : chip,
  )
}

/** A line's chips as items of the line menu, where a keyboard and a screen reader reach them. */
export function RowItems(props: Props): ReactNode {
  const { typed, subject, chips, onAction } = props
  const { allFields } = useMessages(chipWords)
  const words = subject.lines.length === 1 ? subject.lines[0]?.name : undefined
  if (words === undefined) return null
  const entry = entryOfSubject(props, words)
  const block = typed.blocks.find(({ id }) => id === (entry ?? words).block)
  const lines = block ? chips.linesOf(block) : []
  const own = lines.flatMap((line) => itemsOf(line, entry, subject.scope !== 'words'))
  if (!entry && own.length === 0) return null
  return (
    <>
      <MenuSeparator />
      {own.map(({ label, action }) => (
        <MenuItem key={JSON.stringify([label, action])} onClick={() => onAction(action)}>
          {label}
        </MenuItem>
      ))}
      {entry && <MenuItem onClick={() => onAction({ type: 'form', row: entry })}>{allFields}</MenuItem>}
    </>
  )
}
