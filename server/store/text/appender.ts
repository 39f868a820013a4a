import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Database, LockScope } from '../database.ts'
import type { AutoVersions } from '../history/autoVersions.ts'
import type { Access, Permissions } from '../people/permissions.ts'
import type { ClientIds } from './clientIds.ts'
import type { PlanAppends, PlanOutcome } from './textStore.ts'
import type { UpdateLog } from './updateLog.ts'

/** Thrown to roll back one plan's appends with an expected outcome. */
class AppendRejected extends Error {
  readonly outcome: PlanOutcome
  constructor(outcome: PlanOutcome) {
    super(outcome.kind)
    this.outcome = outcome
  }
}

type Repositories = {
  log: UpdateLog
  permissions: Permissions
  clientIds: ClientIds
  autoVersions: AutoVersions
}

function writeRefusal(access: Access | null): RefusalCode | null {
  if (access === null) return 'not-allowed'
  if (mayWrite(access.role, access.stage)) return null
  return mayWrite(access.role, 'draft') ? 'plan-frozen' : 'not-allowed'
}

type Written = { writes: readonly PlanAppends[]; outcomes: PlanOutcome[] }

const appended = ({ base, rows }: PlanAppends) => ({ kind: 'appended', seq: base + rows.length }) as const

const lockFor = (batch: readonly PlanAppends[]): LockScope => ({ plans: batch.map(({ plan }) => plan) })

/** Writes the relay's commit batches. This is the hot path: cache hits are checked without an await. */
export class Appender {
  private readonly db: Database
  private readonly repos: Repositories

  constructor(db: Database, repos: Repositories) {
    this.db = db
    this.repos = repos
  }

  /** Tries the batch without savepoints, and retries with one per plan if a plan fails. */
  async append(batch: readonly PlanAppends[], at: number): Promise<PlanOutcome[]> {
    let isWriting = false
    let isTracked = false
    try {
      return await this.db.transaction(async () => {
        isWriting = true
        await this.repos.permissions.validateCache()
        const { writes, outcomes } = await this.write(batch, at)
        isTracked = true
        await this.repos.autoVersions.track(writes, at)
        isWriting = false
        return outcomes
      }, lockFor(batch))
    } catch (cause) {
      if (isTracked) this.repos.autoVersions.reset(batch)
      // BEGIN or COMMIT failed, which affects every plan.
      if (!isWriting) throw cause
      if (batch.length > 1) return this.appendIsolated(batch, at)
      if (cause instanceof AppendRejected) return [cause.outcome]
      throw cause
    }
  }

  /** One plan's failure must not stop the others (RULES P7). */
  private async appendIsolated(batch: readonly PlanAppends[], at: number): Promise<PlanOutcome[]> {
    try {
      return await this.db.transaction(async () => {
        await this.repos.permissions.validateCache()
        const outcomes: PlanOutcome[] = []
        for (const appends of batch) outcomes.push(...(await this.writeInSavepoint([appends], at)))
        return outcomes
      }, lockFor(batch))
    } catch (cause) {
      this.repos.autoVersions.reset(batch)
      throw cause
    }
  }

  private async writeInSavepoint(batch: [PlanAppends], at: number): Promise<PlanOutcome[]> {
    try {
      return await this.db.transaction(async () => {
        const { writes, outcomes } = await this.write(batch, at)
        await this.repos.autoVersions.track(writes, at)
        return outcomes
      })
    } catch (cause) {
      if (cause instanceof AppendRejected) return [cause.outcome]
      this.repos.autoVersions.reset(batch)
      return [{ kind: 'failed', cause }]
    }
  }

  /** Moves each plan's rows behind those of other relays, or leaves the plan out. Retrying instead could starve a relay. */
  private async rebase(batch: readonly PlanAppends[], at: number): Promise<Written> {
    const { log, permissions } = this.repos
    await permissions.loadAllIntoCache(
      batch.flatMap(({ plan, rows }) => rows.map(({ user, session }) => ({ plan, user, session }))),
      at,
    )
    const others = await log.since(batch)
    const writes: PlanAppends[] = []
    const outcomes = batch.map((appends): PlanOutcome => {
      const missed = others.get(appends.plan)
      if (missed === undefined || appends.canFollow === undefined) {
        writes.push(appends)
        return appended(appends)
      }
      if (!appends.canFollow(missed)) return { kind: 'moved', missed }
      const rebased = { ...appends, base: appends.base + missed.length }
      writes.push(rebased)
      return { ...appended(rebased), missed }
    })
    return { writes, outcomes }
  }

  private async write(batch: readonly PlanAppends[], at: number): Promise<Written> {
    const { permissions, clientIds, log } = this.repos
    const { writes, outcomes } =
      this.db.engine === 'sqlite'
        ? { writes: batch, outcomes: batch.map(appended) }
        : await this.rebase(batch, at)
    for (const { plan, rows } of writes)
      for (const row of rows) {
        const { user, session, clients } = row
        const access =
          permissions.cached(plan, user, session, at) ??
          (await permissions.loadIntoCache(plan, user, session, at))
        if (access?.isMoving) throw new AppendRejected({ kind: 'departing' })
        let code = writeRefusal(access)
        if (code === null && !clientIds.isCachedOwner(plan, user, clients))
          code = await clientIds.claim(plan, row, clients, at)
        if (code !== null) throw new AppendRejected({ kind: 'refused', index: rows.indexOf(row), code })
      }
    if (!(await log.appendAll(writes, at))) throw new AppendRejected({ kind: 'moved' })
    return { writes, outcomes }
  }
}
