import type { Plan } from '#shared/plan/plan.ts'
import type { CheckFacts, ReportEntry } from '#shared/questions/report.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type * as FindingsJob from './findingsJob.ts'

const runJob = workerModule<typeof FindingsJob>(new URL('./findingsJob.ts', import.meta.url))

export async function loadPlanFacts(store: Store, { id, committee }: PlanRecord): Promise<CheckFacts> {
  return {
    members: (await store.members.listWithGuests(committee)).map(({ name }) => name),
    isFrozen: currentRound((await readRecordState(store, id)).rounds) !== null,
  }
}

/** What 检查 lists for a plan's current text. */
export const loadFindings = (
  store: Store,
  by: Session,
  plan: PlanRecord,
  lang?: Plan['lang'],
): Promise<ReportEntry[]> =>
  runJob('findings', { plan: plan.id, user: by.user }, async () => {
    const facts = await loadPlanFacts(store, plan)
    return {
      text: await store.texts.encoded(plan.id, plan.seq),
      // A guest may not learn who is a member.
      facts: by.guest ? { ...facts, members: [] } : facts,
      lang,
    }
  })
