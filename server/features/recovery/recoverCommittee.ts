/** Rebuilds a committee from its members' recovery files, by way of the archive's import (RULES O9). */
import { type PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { RawEvent } from '#shared/record/events.ts'
import { Recovered } from '#shared/record/recovered.ts'
import { MAX_RECOVERY_BYTES, MAX_RECOVERY_FILES } from '#shared/wire/recoveryFile.ts'
import type { RecoveryReport, TitledLoss } from '#shared/wire/routes/recovery.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { ArchiveError } from '../../store/archive/archiveError.ts'
import { withStaged } from '../../store/archive/importArchive.ts'
import { readCommittee } from '../../store/archive/readCommittee.ts'
import { stagePages } from '../../store/archive/stageArchive.ts'
import { committeeScope } from '../../store/record/journal.ts'
import { randomId } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import { archivePages, type RecoveredCommittee } from './archivePages.ts'
import { append, type Stamper } from './mergeRecords.ts'
import {
  heapBudget,
  type NamedBytes,
  readRecoveryFile,
  RecoveryError,
  type RecoveryFile,
} from './readRecoveryFile.ts'
import { recoverPeople, recoverPrograms, withNewestList } from './recoverPeople.ts'
import { type RecoveredPlan, recoverPlan } from './recoverPlan.ts'

const NEVER_ON_DEVICES = ['history', 'signing-key', 'committee-journal', 'templates', 'links', 'federation']

export type Recovery = Omit<RecoveredCommittee, 'events'> & {
  sources: readonly RecoveryFile[]
  report: RecoveryReport
}

const blame = (files: readonly RecoveryFile[], cause: unknown): RecoveryError =>
  new RecoveryError(files.map(({ name }) => name).join(', '), 'damaged', { cause })

async function readFiles(inputs: readonly NamedBytes[]): Promise<RecoveryFile[]> {
  const files: RecoveryFile[] = []
  const budget = heapBudget()
  let size = 0
  for (const input of inputs) {
    size += input.bytes.length
    if (size > MAX_RECOVERY_BYTES || files.length === MAX_RECOVERY_FILES)
      throw new RecoveryError(input.name, 'too-large')
    const file = await readRecoveryFile(input, budget)
    if (files.some(({ account }) => account.committee.id !== file.account.committee.id))
      throw new RecoveryError(input.name, 'other-committee')
    files.push(file)
  }
  return files
}

const rank = ({ frozen, row }: RecoveredPlan): number => (frozen ? Number.MAX_VALUE : (row?.createdAt ?? 0))

function recoverPlans(
  files: readonly RecoveryFile[],
  by: Stamper,
): [Map<PlanId, RecoveredPlan>, TitledLoss[]] {
  const copies = files.flatMap((from) => from.plans.map((plan) => ({ ...plan, from })))
  const waiting = Map.groupBy(copies, ({ id }) => id)
  const plans = new Map<PlanId, RecoveredPlan>()
  const skipped: TitledLoss[] = []
  /** An amendment asks for its original first. */
  const recover = (id: PlanId): RecoveredPlan | undefined => {
    const own = waiting.get(id) ?? []
    if (!waiting.delete(id)) return plans.get(id)
    if (own.every(({ text }) => text === undefined)) {
      const count = Math.max(...own.map(({ events }) => events.length))
      skipped.push({ plan: id, title: own[0]?.title ?? null, kind: 'no-text', count })
      return undefined
    }
    try {
      plans.set(id, recoverPlan(id, own, { by, isAdopted: (base) => Boolean(recover(base)?.frozen?.seal) }))
    } catch (cause) {
      const sources = own.map(({ from }) => from)
      throw cause instanceof RecoveryError ? cause : blame(sources, cause)
    }
    return plans.get(id)
  }
  for (const id of waiting.keys()) recover(id)
  // Only a stale device holds a draft that was deleted. It goes to the trash, where the chair can still find it.
  const list = withNewestList(files)?.members
  const listed = new Set(list?.plans)
  for (const plan of plans.values())
    if (list && plan.row && plan.row.createdAt < list.at && !listed.has(plan.id) && plan.frozen === null)
      plan.isDeleted = true
  // A plan has one amendment at a time, so a stale device holds one that was deleted.
  const amendments = [...plans.values()].filter(({ amends, isDeleted }) => amends !== null && !isDeleted)
  for (const rivals of Map.groupBy(amendments, ({ amends }) => amends).values())
    for (const plan of rivals.toSorted((a, b) => rank(b) - rank(a)).slice(1)) plan.isDeleted = true
  return [plans, skipped]
}

/** Checks and merges the files, and writes nothing. Throws RecoveryError. */
export async function prepareRecovery(inputs: readonly NamedBytes[], at: number): Promise<Recovery> {
  const sources = await readFiles(inputs)
  const [first] = sources
  if (first === undefined) throw malformed('files', 'Expected at least one recovery file')
  const { id, name } = first.account.committee
  const committee = { id, name: name.slice(0, MAX_NAME_LENGTH) }
  const by = { author: UserId.parse(randomId()), at }
  const people = recoverPeople(sources, at)
  const [plans, losses] = recoverPlans(sources, by)
  const files = new Map(sources.flatMap((source) => [...source.files]))
  const live = [...plans.values()].filter(({ isDeleted }) => !isDeleted)
  for (const plan of live) {
    const count = plan.files.filter((hash) => !files.has(hash)).length
    losses.push(...plan.losses)
    if (count > 0) losses.push({ plan: plan.id, title: plan.title, kind: 'files', count })
  }
  const members = [...people.values()].filter(({ isRemoved, joinedAt }) => !isRemoved && joinedAt !== null)
  const chairs = members.filter(({ role }) => role === 'chair')
  const report = {
    committee: committee.name,
    titles: live.map(({ title }) => title),
    members: members.length,
    chairs: (chairs.length > 0 ? chairs : members).map((one) => ({ id: one.id, name: one.name })),
    unknownRoles: members.filter(({ isRoleUnknown }) => isRoleUnknown).length,
    losses,
  }
  return { committee, by, people, programs: recoverPrograms(sources), plans, files, sources, report }
}

type Commit<T> = {
  /** One of the report's `chairs`. */
  chair: UserId
  byOperator?: true
  /** Runs in the transaction that adds the committee. */
  finish: () => Promise<T>
}

/** Verifies the committee in a temporary database, then adds it to an empty installation. Throws RecoveryError or ApiError. */
export async function commitRecovery<T>(
  store: Store,
  recovery: Recovery,
  { chair, byOperator, finish }: Commit<T>,
): Promise<T> {
  const { committee, by, sources, report } = recovery
  const person = recovery.people.get(chair)
  if (person === undefined || !report.chairs.some(({ id }) => id === chair))
    throw malformed('chair', 'Expected the id of one of the report’s `chairs`')
  const people = new Map(recovery.people).set(chair, { ...person, role: 'chair', guest: undefined })
  const body = Recovered.parse({
    kind: 'recovered',
    byOperator,
    holders: [...new Set(sources.map(({ account }) => account.user.id))],
    missing: NEVER_ON_DEVICES,
    losses: report.losses,
    gaps: [...recovery.plans.values()]
      .map(({ id, gaps }) => ({ plan: id, ...gaps }))
      .filter(({ bodies, rounds }) => bodies.length + rounds.length > 0),
  })
  const events: RawEvent[] = []
  append(committeeScope(committee.id), events, byOperator ? by : { ...by, author: chair }, body)
  const exportedAt = Math.max(...sources.map(({ savedAt }) => savedAt))
  const pages = archivePages({ ...recovery, people, events })
  return withStaged(
    (staging) => stagePages(staging, { committee: committee.id, exportedAt, pages }, by.at),
    (staging) =>
      store.transaction(async () => {
        if (await store.committees.exist()) throw new ApiError('link-used')
        await store.committees.insert(readCommittee(staging, committee.id))
        return finish()
      }),
  ).catch((cause: unknown) => {
    throw cause instanceof ArchiveError ? blame(sources, cause) : cause
  })
}
