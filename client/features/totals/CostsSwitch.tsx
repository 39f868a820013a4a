import type { Editor } from '@tiptap/core'
import { ChevronDown } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { combinationChange } from '#shared/questions/combination.ts'
import type { Combination } from '#shared/reading/budget/schema.ts'
import { covers, sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { applyToEditor } from '../../editor/commands/write.ts'
import { setBudgetFoot } from '../../editor/navigation/budgetFoot.ts'
import { planStoreOf, usePlanSelector } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuRadioGroup } from '../../ui/Menu.tsx'
import { sumText } from '../fieldEditor/readingText.ts'
import { taskTableOfState } from '../table/rows.ts'
import { onUndoKey } from '../table/undoKey.ts'
import { endOfCosts } from './endOfCosts.ts'
import { totalsWords } from './messages.ts'
import './costsSwitch.css'

type Sides = { tasks: Amount[]; costs: Amount[]; combination: Combination; before: BlockId | null }

/** Null unless both the tasks and the budget's lines have sums. */
const sidesOf = memoizeWeak((typed: TypedPlanState): Sides | null => {
  if (typed.plan.costs === undefined || typed.front.summary) return null
  const { rows, costs, combination } = taskTableOfState(typed)
  const tasks = sumsByCurrency(rows.flatMap(({ cost }) => cost ?? []))
  if (tasks.length === 0) return null
  const lines = sumsByCurrency(costs.map(({ amount }) => amount))
  return { tasks, costs: lines, combination, before: endOfCosts(typed) }
})

function choose(editor: Editor, combination: Combination): void {
  const typed = typedPlanOf(editor.state)
  if (typed === undefined || !editor.isEditable) return
  applyToEditor(editor, combinationChange(typed, combination === 'included', newBlockId))
  planStoreOf(editor).flush()
}

type Props = { editor: Editor; mayChange: boolean }

function Foot({ editor, mayChange, tasks, costs, combination, before }: Props & Sides): ReactNode {
  const words = useMessages(totalsWords)
  const { list } = useMessages(readingWords)
  const language = useLanguage()
  const [element] = useState(() => Object.assign(document.createElement('div'), { className: 'budget-foot' }))
  useEffect(() => setBudgetFoot(editor, { element, before }), [editor, element, before])
  useEffect(() => () => setBudgetFoot(editor, null), [editor])
  const text = (amounts: readonly Amount[]): string => list(sumsByCurrency(amounts).map(sumText))
  const canInclude = covers(costs, tasks)
  const option = (value: 'added' | 'included', total: readonly Amount[]) => ({
    value,
    label: words.options[value](text(total)),
  })
  const state = words.states[combination]
  return createPortal(
    <div
      role="group"
      aria-label={words.tasksCosts}
      lang={language}
      data-open={combination === 'undecided'}
      onKeyDown={(event) => onUndoKey(editor, event)}
    >
      <span>{words.tasksCosts}</span>
      {mayChange ? (
        <Menu
          align="start"
          trigger={
            <Button small>
              {state}
              <ChevronDown size={14} aria-hidden />
            </Button>
          }
        >
          <MenuRadioGroup<Combination>
            label={words.tasksCosts}
            options={[
              option('added', [...tasks, ...costs]),
              ...(canInclude ? [option('included', costs)] : []),
            ]}
            value={combination}
            onChange={(value) => choose(editor, value)}
          />
          {!canInclude && <p className="menu-label menu-hint">{words.cannotInclude(text(costs))}</p>}
        </Menu>
      ) : (
        <span>{combination === 'undecided' ? words.forWriters : state}</span>
      )}
      <b>{text(tasks)}</b>
    </div>,
    element,
  )
}

/** Whether the tasks' costs are part of the budget's lines or come on top. It stands at the foot of those lines. */
export function CostsSwitch(props: Props): ReactNode {
  // The plan is new after each word; its sums rarely are.
  usePlanSelector(props.editor, (typed) => JSON.stringify(sidesOf(typed)))
  const typed = planStoreOf(props.editor).get()
  const sides = typed && sidesOf(typed)
  return sides && <Foot {...props} {...sides} />
}
