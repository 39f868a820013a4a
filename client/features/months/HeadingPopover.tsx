import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { termOf } from '#shared/plan/term.ts'
import { moveToMonth, runFrom } from '../../editor/commands/months.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { MovePopover } from './MovePopover.tsx'
import './months.css'

type HeadingPopoverProps = { editor: Editor; block: BlockId; anchor: HTMLElement; onClose: () => void }

/** The month picker of a month heading: moves all the items under it. */
export default function HeadingPopover({ editor, block, anchor, onClose }: HeadingPopoverProps) {
  const plan = typedPlanOf(editor.state)?.plan
  const [first] = runFrom(editor.state.doc, block)
  if (plan === undefined || first === undefined) return null
  const term = termOf(plan.period, plan.monthly)
  const order = term.map(({ month }) => month)
  return (
    <MovePopover
      target={{ anchor, item: { task: anchor.textContent, months: first.months, part: first.part } }}
      term={term}
      align="start"
      // On a phone, focusing the text would open the keyboard.
      finalFocus={matchMedia('(pointer: coarse)').matches ? anchor : editor.view.dom}
      onClose={onClose}
      onMove={(_heading, month, part) => {
        const months = month === null ? [] : [month]
        if (months.join() === first.months.join() && part === first.part) return
        asOneUndo(editor, () => {
          for (const { node } of runFrom(editor.state.doc, block)) {
            const id = node.attrs['id'] as BlockId
            const itemPart = plan.monthly.find((item) => item.block === id)?.part ?? null
            moveToMonth(editor, id, months, month !== null && part === first.part ? itemPart : part, order)
          }
        })
        goToBlock(editor, block)
      }}
    />
  )
}
