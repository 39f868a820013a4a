import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { monthOrder } from '#shared/plan/term.ts'
import { moveToMonth, runFrom } from '../../editor/commands/months.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { MonthPopover } from './MonthPopover.tsx'

type HeadingPopoverProps = { editor: Editor; block: BlockId; anchor: HTMLElement; onClose: () => void }

/** Moves all the items under a month heading. */
export default function HeadingPopover({ editor, block, anchor, onClose }: HeadingPopoverProps) {
  const plan = typedPlanOf(editor.state)?.plan
  const [first] = runFrom(editor.state.doc, block)
  if (plan === undefined || first === undefined) return null
  const move = (month: number): void => {
    if (first.months.join() === `${month}`) return
    asOneUndo(editor, () => {
      for (const { node } of runFrom(editor.state.doc, block)) {
        const id = node.attrs['id'] as BlockId
        const part = plan.monthly.find((item) => item.block === id)?.part ?? null
        moveToMonth(editor, id, [month], part, monthOrder(plan))
      }
    })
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
