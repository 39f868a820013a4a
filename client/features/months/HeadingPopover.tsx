import type { Editor } from '@tiptap/core'
import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { sameRun } from '#shared/plan/numbering.ts'
import type { MoveItem } from '#shared/writing/operations.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { MonthPopover } from './MonthPopover.tsx'

type HeadingPopoverProps = { editor: Editor; block: BlockId; anchor: HTMLElement; onClose: () => void }

/** The items under the month heading of this one. */
function runFrom(editor: Editor, block: BlockId): readonly Block[] {
  const all = typedPlanOf(editor.state)?.blocks ?? []
  const from = all.findIndex(({ id, kind }) => id === block && kind === 'monthlyItem')
  const to = all.findIndex((one, at) => at > from && !sameRun(all[at - 1], one))
  return from < 0 ? [] : all.slice(from, to < 0 ? undefined : to)
}

/** Moves all the items under a month heading. */
export default function HeadingPopover({ editor, block, anchor, onClose }: HeadingPopoverProps) {
  const plan = typedPlanOf(editor.state)?.plan
  if (plan === undefined || runFrom(editor, block).length === 0) return null
  const move = (month: number): void => {
    const run = runFrom(editor, block)
    if (run[0]?.months?.join() === `${month}`) return
    const items = Map.groupBy(typedPlanOf(editor.state)?.plan.monthly ?? [], (item) => item.block)
    const moves = run.map(({ id }): MoveItem => {
      const [item] = items.get(id) ?? []
      const entry = { block: id, kind: 'monthlyItem', index: 0 } as const
      return { type: 'move', entry, months: [month], ...(item?.part && { part: item.part }) }
    })
    runOperations(editor, moves)
    goToBlock(editor, block)
  }
  return (
    <MonthPopover
      {...{ plan, anchor, onClose }}
      name={anchor.textContent}
      // On a phone, focusing the text would open the keyboard.
      finalFocus={() => (matchMedia('(pointer: coarse)').matches ? anchor : editor.view.dom)}
      onPick={move}
    />
  )
}
