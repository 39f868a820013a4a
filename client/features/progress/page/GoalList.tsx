import { formatDay, formatGoal } from '../../../../shared/progress/format.ts'
import { mayReport } from '../../../../shared/record/progress.ts'
import { usePaged } from '../../../ui/usePaged.tsx'
import type { ListProps } from '../report/target.ts'
import { dotted, useWords } from '../useWords.ts'
import { useMe } from '../../../ui/useMe.ts'
import { Bar } from './Bar.tsx'

export function GoalList({ view, onOpen }: ListProps) {
  const me = useMe()
  const { words, terms, lang } = useWords()
  const { shown, moreButton } = usePaged(view.progress.goals)
  if (shown.length === 0) return <p className="soft">{words.noGoals}</p>
  return (
    <>
      <ul className="list stack gap-2 spaced">
        {shown.map((goal) => (
          <li key={goal.key}>
            <button
              type="button"
              className="box padded progress-row"
              aria-haspopup="dialog"
              onClick={() => onOpen({ goal: goal.key })}
            >
              <span className="progress-main">
                <span>{goal.quote}</span>
                <Bar share={goal.share} tone={goal.verdict} />
                <small className="soft">
                  <span data-progress={goal.verdict}>{terms.verdict[goal.verdict]}</span>
                  {dotted(
                    formatGoal(goal, lang),
                    goal.due && formatDay(goal.due, lang),
                    goal.owners.join(terms.separator),
                    goal.removed && terms.origin.removed,
                  )}
                </small>
              </span>
              <span className="progress-action">
                {mayReport(me.role, view.stage) ? words.report : words.view}
              </span>
            </button>
          </li>
        ))}
      </ul>
      {moreButton}
    </>
  )
}
