import { useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { mayCorrect, mayReport } from '#shared/record/progress.ts'
import { plannedDate } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { dueFor } from '#shared/plugins/year/progress/due.ts'
import { isUnanswered } from '#shared/plugins/year/progress/repeats.ts'
import { isCountedRow, type Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { awaitsReport, type Work } from '#shared/plugins/year/progress/rows.ts'
import { progressApi } from '#shared/plugins/year/routes/progress.ts'
import { call } from '../../../api/call.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { workOf } from '../../../sync/holdings/holdings.ts'
import { cachedRoots } from '../../../sync/storage/baselineCache.ts'
import { Button } from '../../../ui/Button.tsx'
import { PageLink } from '../../../ui/PageLink.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { stepAddress } from '../../../features/stage/describe.ts'
import type { Slots } from '../../types.ts'
import { DueRow } from './DueRow.tsx'
import { Bar } from './page/Bar.tsx'
import { isYearEnding } from './report/newReport.ts'
import { RepeatQuestions } from './report/RepeatNote.tsx'
import { ReportDialog } from './report/ReportDialog.tsx'
import type { ReportTarget } from './report/target.ts'
import { SyncNotes } from './SyncNotes.tsx'
import { useProgress } from './useProgress.ts'
import { useWords } from './useWords.ts'
import './progress.css'

type Props = { plan: PlanId; progress: Progress; isNamedAbove: boolean }

/** A plan in force on Home. The plan that Home leads with has its next step above. */
function ProgressCard({ plan, progress, isNamedAbove }: Props) {
  const { words, terms } = useWords()
  const { baseline, rows, counts } = progress
  const unreported = (baseline.tracksTable ? rows : rows.filter(isCountedRow)).filter(awaitsReport).length
  return (
    <div className="box home-card home-progress">
      <div className="row">
        <PageLink className="row grow" to={`/plan/${plan}/progress`}>
          <span className="strong">{(!isNamedAbove && baseline.title) || terms.sheet.work}</span>
          <span className="soft">{words.standing(counts.done, unreported)}</span>
        </PageLink>
        {!isNamedAbove && isYearEnding(progress) && (
          <PageLink className="secondary" to={stepAddress(baseline.current, 'summary')}>
            {words.writeSummary}
          </PageLink>
        )}
      </div>
      <Bar share={counts.done / (counts.total || 1)} tone="done" />
    </div>
  )
}

const MAX_ROWS = 6

const focus = (element: HTMLElement | null): void => element?.focus()

/** The plans in force, and closed ones for which this device still holds a report. */
async function activeRoots(user: UserId): Promise<PlanId[]> {
  const roots = new Set(await call(progressApi.open))
  for (const root of await cachedRoots(user)) {
    if (roots.has(root)) continue
    const { events, refused, uploads } = await workOf(user, root)
    if (events + refused + uploads > 0) roots.add(root)
  }
  return [...roots]
}

/** Each plan's progress card is rendered from here too, so that a plan is watched only once. */
type DueWorkProps = Slots['inboxEnd']

function PlanDueWork({ plan, cards, current }: DueWorkProps & { plan: PlanId }) {
  const me = useMe()
  const { words } = useWords()
  const { showAll } = useMessages(commonWords)
  const { view } = useProgress(plan)
  const [target, setTarget] = useState<ReportTarget | null>(null)
  const [sent, setSent] = useState<EventId | null>(null)
  if (view === undefined) return null
  const { progress, stage, roster, journal } = view
  const reporters = roster.filter(({ role, joinedAt }) => joinedAt !== null && mayReport(role, stage))
  const due = dueFor(
    progress.work,
    { ...me.user, role: me.role },
    new Set(reporters.map(({ id }) => id)),
    today(),
  )
  const reported =
    sent && progress.rows.find(({ reports }) => reports.some(({ id, batch }) => (batch ?? id) === sent))
  const repeats = progress.repeats.filter(
    (one) => isUnanswered(one) && mayCorrect(me.user.id, me.role, one.report),
  )
  const hasTasks = due.length > 0 || reported || repeats.length > 0
  const tick = (work: Work): void =>
    setSent(
      journal.propose({
        kind: 'work-ticked',
        done: [{ work: work.key, date: plannedDate(progress, work, today()) }],
      }),
    )
  return (
    <div className={hasTasks && stage !== 'closed' ? 'due-work has-tasks' : 'due-work'}>
      <SyncNotes view={view} />
      <RepeatQuestions view={view} repeats={repeats} />
      {mayReport(me.role, stage) && (
        <>
          {cards &&
            createPortal(
              <ProgressCard
                plan={plan}
                progress={progress}
                isNamedAbove={progress.baseline.current === current}
              />,
              cards,
            )}
          {reported && (
            <p
              key={sent}
              ref={focus}
              tabIndex={-1}
              className="note tone-good row between nowrap progress-sent"
            >
              <span role="status">{words.recorded(reported.title)}</span>
              <Button onClick={() => journal.propose({ kind: 'report-withdrawn', report: sent })}>
                {words.undo}
              </Button>
            </p>
          )}
          <ul className="list">
            {due.slice(0, MAX_ROWS).map((work) => (
              <DueRow key={work.key} work={work} onTick={tick} onOpen={setTarget} />
            ))}
          </ul>
          {due.length > MAX_ROWS && (
            <PageLink to={`/plan/${plan}/progress`} className="due-more">
              {showAll(due.length)}
            </PageLink>
          )}
        </>
      )}
      {target && (
        <ReportDialog view={view} target={target} onSent={setSent} onClose={() => setTarget(null)} />
      )}
    </div>
  )
}

/** Due work in 等我处理. Showing it once online makes it available offline. */
export default function DueWork(props: DueWorkProps) {
  const me = useMe()
  const user = me.user.id
  const [cached, setCached] = useState<PlanId[]>([])
  useEffect(() => void cachedRoots(user).then(setCached), [user])
  const { data: roots = cached } = useServerData('progress', () => activeRoots(user))
  return roots.map((plan) => <PlanDueWork key={plan} {...props} plan={plan} />)
}
