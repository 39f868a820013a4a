import type { PlanId } from '#shared/plan/ids.ts'
import type { Progress } from '#shared/record/progress/rollUp.ts'
import { isUnreported } from '#shared/record/progress/rows.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { stepAddress } from '../stage/describe.ts'
import { Bar } from './page/Bar.tsx'
import { isYearEnding } from './report/newReport.ts'
import { useWords } from './useWords.ts'

type Props = { plan: PlanId; progress: Progress; isNamedAbove: boolean }

/** A plan in force on Home. The plan that Home leads with has its next step above. */
export function ProgressCard({ plan, progress, isNamedAbove }: Props) {
  const { words, terms } = useWords()
  const { baseline, rows } = progress
  const done = rows.filter(({ status }) => status === 'done').length
  return (
    <div className="box home-card home-progress">
      <div className="row">
        <PageLink className="row grow" to={`/plan/${plan}/progress`}>
          <span className="strong">{(!isNamedAbove && baseline.title) || terms.sheet.work}</span>
          <span className="soft">{words.standing(done, rows.filter(isUnreported).length)}</span>
        </PageLink>
        {!isNamedAbove && isYearEnding(progress) && (
          <PageLink className="secondary" to={stepAddress(baseline.current, 'summary')}>
            {words.writeSummary}
          </PageLink>
        )}
      </div>
      <Bar share={done / rows.length} tone="done" />
    </div>
  )
}
