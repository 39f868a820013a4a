import { SummaryKind, type SummaryRef } from '../../../shared/plan/summaryRef.ts'
import { mayReport } from '../../../shared/record/progress.ts'
import { isAdopted } from '../../../shared/record/visibility.ts'
import { planApi } from '../../../shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { useMessages } from '../../i18n/messages.ts'
import { summaryWords } from './messages.ts'
import type { ViewProps } from '../progress/report/target.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { navigate } from '../../lib/router.ts'
import type { PlanId } from '../../../shared/plan/ids.ts'

type Props = {
  summary: SummaryRef
  label: string
  findExisting: () => Promise<PlanId | undefined>
}

/** Opens the existing summary, or drafts one. */
function DraftButton({ summary, label, findExisting }: Props) {
  const me = useMe()
  const { run, isRunning, error } = useTask()
  const open = async (): Promise<void> => {
    const id =
      (await findExisting()) ?? (await (await import('./createSummary.ts')).createSummary(me, summary))
    navigate(`/plan/${id}`)
  }
  return (
    <>
      <Button disabled={isRunning} onClick={() => run(open)}>
        {label}
      </Button>
      <ErrorNote error={error} />
    </>
  )
}

/** On the progress page: drafts each kind of summary, or opens the one that the committee has. */
export function SummaryButtons({ view }: ViewProps) {
  const me = useMe()
  const words = useMessages(summaryWords)
  const { data: known = [], mutate } = useServerData('plans', () => call(planApi.list))
  const plan = view.progress.baseline.root
  return SummaryKind.options.map((kind) => {
    const findIn = (rows = known) => {
      const own = rows.filter(({ summary, summarises }) => summary === kind && summarises === plan)
      return (own.find(({ stage }) => isAdopted(stage)) ?? own[0])?.id
    }
    const exists = findIn() !== undefined
    // A colleague may have drafted it since the page was opened.
    const findExisting = async () => findIn() ?? findIn(await withTimeout(mutate(), known))
    const label = words[exists ? 'open' : 'draft'][kind]
    return (
      (exists || mayReport(me.role, view.stage)) && (
        <DraftButton key={kind} summary={{ kind, plan }} label={label} findExisting={findExisting} />
      )
    )
  })
}
