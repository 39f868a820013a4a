import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import type { MoveItem } from '#shared/writing/operations.ts'
import { drawnMonthWith } from '../../editor/commands/retypeMonth.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { MonthPopover } from './MonthPopover.tsx'

type HeadingPopoverProps = { editor: Editor; block: BlockId; onClose: () => void }

/** Moves all the items of this one's month to another month's place in the schedule. Retyping leaves them where they are. */
export default function HeadingPopover({ editor, block, onClose }: HeadingPopoverProps) {
  const plan = typedPlanOf(editor.state)?.plan
  const shown = drawnMonthWith(editor.state, block)
  const anchor = shown && editor.view.nodeDOM(shown.tasks.find(({ id }) => id === block)?.position ?? 0)
  if (plan === undefined || shown === undefined || !(anchor instanceof Element)) return null
  const move = (month: number): void => {
    const tasks = drawnMonthWith(editor.state, block)?.tasks
    if (tasks === undefined || tasks[0].node.attrs['months'] === `${month}`) return
    const items = Map.groupBy(typedPlanOf(editor.state)?.plan.monthly ?? [], (item) => item.block)
    const moves = tasks.map(({ id }): MoveItem => {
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
      name={shown.words}
      finalFocus={() => editor.view.dom}
      onPick={move}
    />
  )
}
