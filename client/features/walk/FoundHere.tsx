import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Plan } from '../../../shared/plan/plan.ts'
import { goalChips, itemChips } from '../../editor/readings/chips.ts'
import { usePlanLang } from '../../ui/planLang.ts'

/** What was found in the text that is asked about: each goal and task with what was understood of it. */
export function FoundHere({ block, plan }: { block: BlockId; plan: Plan }) {
  const lang = usePlanLang()
  const isHere = (one: { block: BlockId; source: string }): boolean =>
    one.block === block && one.source === 'prose'
  const found = [
    ...plan.goals
      .filter(isHere)
      .map((goal) => ({ words: goal.metric || goal.quote, chips: goalChips(goal) })),
    ...plan.monthly
      .filter(isHere)
      .map((item) => ({ words: item.task || item.quote, chips: itemChips(item) })),
  ]
  if (found.length === 0) return null
  return (
    <ul className="walk-found">
      {found.map(({ words, chips }, index) => (
        <li key={index}>
          <span lang={lang}>{words}</span>
          {chips.map((chip, at) => (
            <span key={at} className={chip.isOpen ? 'panel-chip panel-chip-warn' : 'panel-chip'}>
              {chip.words}
            </span>
          ))}
        </li>
      ))}
    </ul>
  )
}
