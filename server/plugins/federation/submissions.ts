import { type Adoption, adoptionOf } from '#shared/documents/export/adoption.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { type FrozenPlan, parseFrozen } from '#shared/record/adoption/frozen.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Score } from '#shared/record/progress/events.ts'
import { isAdopted, seesAllPlans } from '#shared/record/visibility.ts'
import type { SubmissionStatus, SubmitBody } from '#shared/plugins/federation/routes/affiliation.ts'
import { ApiError } from '../../lib/apiError.ts'
import { includedWorkOf, returnOf, type Submission } from '../../store/federation/submissions.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { loadFrozen } from '../../features/adoption/frozenPlan.ts'
import { adoptedVersions, upToVersionInForce } from '../../features/adoption/versions.ts'
import { actAs, type Services } from '../../features/people/authorize.ts'
import { requirePlan } from '../../features/plans/access.ts'
import { appendEvent } from '../../features/plans/events.ts'
import type { EventServices } from '../../features/plans/hookTypes.ts'
import { loadProgress } from '../year/progress/loadProgress.ts'
import { classify } from './categories.ts'
import { addedWorkOf, consentTo } from './sharedProgress.ts'

export type AdoptedText = { record: PlanRecord; frozen: FrozenPlan; adoption: Adoption; adoptedAt: number }

/** A document's version in force, or else its last void one. An amendment that is still a draft or on the ballot is never returned. */
export async function loadTextInForce(store: Store, plan: PlanId): Promise<AdoptedText> {
  const record = (await upToVersionInForce(store, await adoptedVersions(store, plan))).at(-1)
  const stored = record && (await loadFrozen(store, record.id))
  const adoption = adoptionOf(stored?.round)
  if (!stored || !adoption) throw new ApiError('not-found')
  // A correction holds both tallies, and its reason may repeat them.
  const { corrections: _corrections, ...shared } = adoption
  return {
    record,
    frozen: parseFrozen(stored.canonical),
    adoption: shared,
    adoptedAt: stored.round.end?.at ?? 0,
  }
}

/** An amendment that is being drafted, or else the latest adopted version. */
export async function latestVersion(store: Store, plan: PlanId): Promise<PlanId> {
  const adopted = (await adoptedVersions(store, plan)).at(-1)?.id ?? plan
  return (await store.plans.amendmentOf(adopted))?.id ?? adopted
}

/** All versions of a document share one submission, under the first one's id. Null if it cannot be submitted. */
async function destination(store: Store, plan: PlanRecord) {
  const federation = await store.federations.parentOf(plan.committee)
  if (federation === null || !isAdopted(plan.stage)) return null
  const [root = plan] = await adoptedVersions(store, plan.id)
  return { federation, root: root.id }
}

async function suggestYear(store: Store, { record, frozen, adoption }: AdoptedText): Promise<number> {
  const summarised = record.summarises && (await store.submissions.ofPlan(record.summarises))
  return summarised?.year ?? Number((frozen.plan.period.from ?? adoption.date).slice(0, 4))
}

export async function submissionStatus(
  store: Store,
  by: Session,
  plan: PlanRecord,
): Promise<SubmissionStatus | null> {
  const to = await destination(store, plan)
  if (to === null) return null
  const submission = await store.submissions.ofPlan(to.root)
  const text = await loadTextInForce(store, to.root)
  const year = submission?.year ?? (await suggestYear(store, text))
  const { kind, category } = await classify(store, text.record, text.frozen.document.title)
  const progress = kind === 'plan' && mayInvite(by.role) ? await loadProgress(store, to.root) : null
  const addedWork = progress ? addedWorkOf(progress, includedWorkOf(submission)) : []
  const deadlines = await store.federations.deadlines(to.federation.id)
  const returned = submission && seesAllPlans(by.role) ? returnOf(submission) : null
  return {
    federation: to.federation.name,
    year,
    submittedAt: submission?.at ?? null,
    deadline: deadlines.find((one) => one.year === year && one.category === category)?.date ?? null,
    returned: returned && {
      ...returned,
      latest: await latestVersion(store, to.root),
      isAmended: text.adoptedAt > returned.at,
    },
    ...(addedWork.length > 0 && { addedWork }),
  }
}

async function consentsTo(store: Store, by: Session, id: PlanId, keys: readonly string[]): Promise<string[]> {
  if (keys.length === 0) return []
  const status = await submissionStatus(store, by, await requirePlan(store, by, id))
  return (status?.addedWork ?? []).filter(({ key }) => keys.includes(key)).map(consentTo)
}

/** Submits a document for a year, or withdraws it if `terms` is null. */
export async function setSubmitted(
  services: Services,
  by: Session,
  id: PlanId,
  terms: SubmitBody | null,
): Promise<void> {
  const { store } = services
  const year = terms?.year ?? null
  // Loading the progress may run a job, which a transaction must not wait for.
  const consents = await consentsTo(store, by, id, terms?.includedWork ?? [])
  return actAs(services, by, mayInvite, async (caller, at) => {
    const plan = (await destination(store, await requirePlan(store, caller, id)))?.root
    if (plan === undefined || (year !== null && (await loadTextInForce(store, plan)).adoption.isVoid))
      throw new ApiError('not-allowed')
    await (year === null
      ? store.submissions.remove(plan)
      : store.submissions.add({ plan, committee: caller.committee, year, at }))
    if (terms?.includedWork) await store.submissions.includeWork(plan, consents)
    await store.journal.audit(caller, at, { kind: 'submission', plan, year })
  })
}

export async function requireSubmission(store: Store, by: Session, id: string): Promise<Submission> {
  const submission = await store.submissions.find(by.committee, id)
  if (submission === null) throw new ApiError('not-found')
  return submission
}

/** Changes a submission on behalf of its federation, under the lock of the committee that made it. */
function actOnSubmission(
  services: Services,
  by: Session,
  id: string,
  work: (caller: Session, submission: Submission, at: number) => Promise<void>,
): Promise<void> {
  const { store } = services
  return actAs(services, by, seesAllPlans, async (caller, at) => {
    const { committee } = await requireSubmission(store, caller, id)
    // Read again, in case it was just withdrawn.
    await store.transaction(async () => work(caller, await requireSubmission(store, caller, id), at), {
      committee,
    })
  })
}

/** A null comment takes the return back. */
export const setReturned = (
  services: Services,
  by: Session,
  id: string,
  comment: string | null,
): Promise<void> =>
  actOnSubmission(services, by, id, (_caller, _submission, at) =>
    services.store.submissions.setReturned(id, comment === null ? null : { at, comment }),
  )

/** The only thing that a federation writes into a plan's record. */
export const reviewScores = (
  services: EventServices,
  by: Session,
  id: string,
  reviews: (Score & { reason?: string | undefined })[],
): Promise<void> =>
  actOnSubmission(services, by, id, async (caller, { plan }, at) => {
    const context = { ...services, caller, plan, at }
    const scores = reviews.map(({ row, value }) => ({ row, value }))
    await appendEvent(context, {
      body: { kind: 'scores-reviewed', reviewer: caller.committeeName, scores },
      byServer: true,
    })
    const reasons = reviews.flatMap(({ row, reason }) => (reason === undefined ? [] : { row, reason }))
    if (reasons.length > 0)
      await appendEvent(context, { body: { kind: 'review-explained', reasons }, byServer: true })
  })
