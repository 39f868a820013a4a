import type { Editor } from '@tiptap/core'
import { useRef } from 'react'
import { canMakeBlock } from '#shared/plan/block.ts'
import { multiTaskBlocks } from '#shared/reading/reader/questions.ts'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'
import { moveToMonth } from '../../editor/commands/months.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { fixWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { makeBlock } from '../../editor/commands/makeBlock.ts'
import { termOf } from '../../editor/readings/term.ts'
import { readingsOfBlock, readUncorrected, uncorrectedReadings } from './automatic.ts'
import { differingKeys, applyFormEdits } from './fixDraft.ts'
import { focusAfter, type Origin } from './focusAfter.ts'
import { GoalForm } from './GoalForm.tsx'
import { type ItemFields, ItemForm } from './ItemForm.tsx'
import { currentFix, writeFix } from './writeFix.ts'
import { Button } from '../../ui/Button.tsx'
import { Popover, PopoverClose, PopoverTitle } from '../../ui/Popover.tsx'
import './fix.css'

type FixPopoverProps = {
  request: FixRequest
  origin: Origin
  typed: TypedPlanState
  editor: Editor
  onClose: (isSaved: boolean) => void
}

/** The correction form for a block, anchored to the clicked reading. A bottom sheet on phones. */
export function FixPopover({ request, origin, typed, editor, onClose }: FixPopoverProps) {
  const words = useMessages(fixWords)
  const popup = useRef<HTMLDivElement>(null)
  const { goals, goal, item } = readingsOfBlock(typed.plan, request.block)
  const targetGoal = goals[request.goal] ?? goal
  const title = words.title(targetGoal?.metric || item?.task || targetGoal?.quote || item?.quote || '')
  return (
    <Popover
      sheet
      anchor={request.anchor}
      align={origin === 'text' ? 'start' : 'end'}
      onClose={() => onClose(false)}
      ref={popup}
      className="fix-popup"
      initialFocus={() =>
        !request.keepsCursor &&
        (popup.current?.querySelector<HTMLElement>(`[data-fix="${request.field ?? ''}"]`) ?? true)
      }
      finalFocus={() => focusAfter(request, origin, editor)}
    >
      <PopoverTitle className="clamp">{title}</PopoverTitle>
      <FixBody request={request} typed={typed} editor={editor} onClose={onClose} />
    </Popover>
  )
}

function FixBody({ request, typed, editor, onClose }: Omit<FixPopoverProps, 'origin'>) {
  const words = useMessages(fixWords)
  const common = useMessages(commonWords)
  const block = typed.blocks.find(({ id }) => id === request.block)
  const { goals, item } = readingsOfBlock(typed.plan, request.block)
  const goalIndex = goals[request.goal] === undefined ? 0 : request.goal
  const goal = goals[goalIndex]
  if (block === undefined || (goal === undefined && item === undefined)) return <p>{words.gone}</p>
  const automatic = readUncorrected(typed.front, typed.blocks).get(block.id)
  const uncorrected = uncorrectedReadings(typed, block.id)

  if (block.kind === 'goal' && goal !== undefined) {
    return (
      <>
        <p className="hint">{words.intro}</p>
        <GoalForm
          goal={goal}
          automatic={automatic?.goals[goalIndex] ?? goal}
          onSave={(initial, edited, automaticFields) => {
            const current = currentFix(editor, block.id)
            if (current !== null)
              writeFix(
                editor,
                block.id,
                applyFormEdits(
                  current,
                  { initial, edited, automatic: automaticFields },
                  uncorrected,
                  goalIndex,
                ),
              )
            onClose(true)
          }}
        />
      </>
    )
  }
  if (block.kind === 'monthlyItem' && item?.source === 'block') {
    const order = termOf(typed.plan.period, typed.plan.monthly).map(({ month }) => month)
    const otherMonths = Array.from({ length: 12 }, (_, index) => index + 1).filter(
      (month) => !order.includes(month),
    )
    const save = (initial: ItemFields, edited: ItemFields, automaticFields: ItemFields): void => {
      const current = currentFix(editor, block.id)
      onClose(true)
      if (current === null) return
      const fix = applyFormEdits(current, { initial, edited, automatic: automaticFields }, uncorrected)
      const isMoved = differingKeys(edited, initial).some((field) => field === 'months' || field === 'part')
      const matchesText = differingKeys(edited, automaticFields).every(
        (field) => field !== 'months' && field !== 'part',
      )
      if (!isMoved || matchesText) writeFix(editor, block.id, fix)
      else {
        // moveToMonth adds month corrections itself, and only if the item's text names another month.
        delete fix.months
        delete fix.part
        moveToMonth(editor, block.id, edited.months, edited.part, order, fix)
      }
    }
    return (
      <>
        <p className="hint">{words.introItem}</p>
        <ItemForm
          item={item}
          automatic={automatic?.item ?? item}
          order={[...order, ...otherMonths]}
          defaults={fixWords[typed.plan.lang]}
          onSave={save}
        />
      </>
    )
  }
  if (!canMakeBlock(block)) return <p>{words.cannot}</p>
  const kind = goal === undefined ? 'monthlyItem' : 'goal'
  if (kind === 'monthlyItem' && multiTaskBlocks(typed.plan).has(block.id)) return <p>{words.several}</p>
  return (
    <>
      <p>{words.prose}</p>
      <div className="dialog-footer fix-actions">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button variant="primary" small onClick={() => makeBlock(editor, block.id, kind)}>
          {kind === 'goal' ? words.makeGoal : words.makeItem}
        </Button>
      </div>
    </>
  )
}
