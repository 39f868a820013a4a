/** What a committee owes its federation: documents by their deadlines, and those that were returned. */
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { hasSubmitted } from '#shared/plugins/federation/categories.ts'
import type { Task } from '#shared/record/task.ts'
import type { Deadlines } from '#shared/plugins/federation/routes/affiliation.ts'
import { returnOf } from '../../store/federation/submissions.ts'
import type { Store } from '../../store/store.ts'
import { classify } from './categories.ts'
import { latestVersion, loadTextInForce } from './submissions.ts'

export async function loadDeadlines(
  store: Store,
  committee: CommitteeId,
  fromYear: number,
): Promise<Deadlines | null> {
  const federation = await store.federations.parentOf(committee)
  if (federation === null) return null
  const all = (await store.federations.deadlines(federation.id)).filter(({ year }) => year >= fromYear)
  const years = new Set(all.map(({ year }) => year))
  const own = await Promise.all(
    (await store.submissions.ofCommittee(committee))
      .filter(({ year }) => years.has(year))
      .map(async (submission) => {
        const { record, frozen, adoption } = await loadTextInForce(store, submission.plan)
        const { category } = await classify(store, record, frozen.document.title)
        return { year: submission.year, category, adoption, returned: returnOf(submission) }
      }),
  )
  const deadlines = all.map((deadline) => ({
    ...deadline,
    isSubmitted: hasSubmitted(
      { submissions: own.filter(({ year }) => year === deadline.year) },
      deadline.category,
    ),
  }))
  return { federation: federation.name, deadlines }
}

/** By the version that is to be worked on. */
export async function returnedTasks(store: Store, committee: CommitteeId): Promise<Map<PlanId, Task>> {
  const tasks = new Map<PlanId, Task>()
  for (const submission of await store.submissions.ofCommittee(committee)) {
    const returned = returnOf(submission)
    const federation = returned && (await store.federations.parentOf(committee))
    if (federation)
      tasks.set(await latestVersion(store, submission.plan), {
        kind: 'returned',
        federation: federation.name,
        text: returned.comment,
      })
  }
  return tasks
}
