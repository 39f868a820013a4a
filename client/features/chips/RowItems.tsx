import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import type { RowRef } from '#shared/writing/operations.ts'
import { entryRefOf, readingsIn } from '../../editor/readings/entryRefs.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuSeparator } from '../../ui/Menu.tsx'
import type { AnswerSubject } from '../answers/lines.ts'
import type { ChipAction } from './chip.ts'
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

function rowOfSubject({ editor, typed, subject: { scope, lines } }: Props): RowRef | null {
  const words = lines.length === 1 ? lines[0]?.name : undefined
  if (words === undefined) return null
  const readings = readingsIn(typed.plan, words.block)
  const own = readings.find((one) => overlap(quoteSpan(one), words))
  const entry = (scope === 'words' ? null : entryAtCursor(editor)) ?? (own && entryRefOf(own, readings))
  return entry ?? (scope === 'words' ? null : { block: words.block, kind: 'cost', index: 0 })
}

/** A row's chips as items of the line menu, where a keyboard and a screen reader reach them. */
export function RowItems(props: Props): ReactNode {
  const { typed, chips, onAction } = props
  const { allFields } = useMessages(chipWords)
  const row = rowOfSubject(props)
  const block = typed.blocks.find(({ id }) => id === row?.block)
  if (!row || !block) return null
  const own = chips
    .linesOf(block)
    .flatMap((line) => line.chips)
    .filter(({ action }) => 'row' in action && action.row.kind === row.kind && action.row.index === row.index)
  if (row.kind === 'cost' && own.length === 0) return null
  return (
    <>
      <MenuSeparator />
      {own.map(({ label, action }) => (
        <MenuItem key={label} onClick={() => onAction(action)}>
          {label}
        </MenuItem>
      ))}
      {row.kind !== 'cost' && (
        <MenuItem onClick={() => onAction({ type: 'form', row })}>{allFields}</MenuItem>
      )}
    </>
  )
}
