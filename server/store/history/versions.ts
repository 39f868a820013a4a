import { sql } from 'kysely'
import { z } from 'zod'
import { type PlanId, UserId } from '#shared/plan/ids.ts'
import { VersionKind } from '#shared/wire/history.ts'
import { rowChecksum } from '../checksum.ts'
import type { Database } from '../database.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import type { UpdateLog } from '../text/updateLog.ts'

/** A database may hold a pending row of the kind `doubted`, which materializing turns into a `deletion`. */
export const StoredVersion = z.object({
  upto: z.number(),
  kind: z.enum([...VersionKind.options, 'doubted']),
  name: z.string().nullable(),
  author: UserId.nullable(),
  /** The authors since the previous version; null until the row is materialized. */
  writers: z
    .string()
    .nullable()
    .transform((json) => (json === null ? null : z.array(UserId).parse(JSON.parse(json)))),
  at: z.number(),
  /** The size of the stored state, or 0. */
  bytes: z.number(),
})
export type StoredVersion = z.infer<typeof StoredVersion>

type NewVersion = { kind: VersionKind; name?: string; author: UserId | null }

const MAX_LISTED = 2_000

export const versionChecksum = (
  plan: string,
  { upto, kind, name, author, writers, at }: Omit<StoredVersion, 'bytes'>,
  state: Uint8Array | null,
): number => {
  const fields = [plan, upto, kind, name ?? '', author ?? '', writers === null ? '' : writers.join(','), at]
  return rowChecksum(fields, state ?? new Uint8Array())
}

/** Version history. Saving a version only records its log position; the worker adds the state (materialize.ts). */
export class VersionStore extends Repository {
  /** Called after the commit of a version that needs materializing. */
  onPending: (plan: PlanId) => void = () => undefined
  private readonly log: UpdateLog

  private readonly maxSeq = prepare(this.db, (plan: PlanId) =>
    this.of(plan).select(({ fn }) => fn.max<number | null>('upto').as('seq')),
  )

  constructor(db: Database, log: UpdateLog) {
    super(db)
    this.log = log
  }

  /** Newest first. */
  async list(plan: PlanId): Promise<(StoredVersion & { kind: VersionKind })[]> {
    return (await this.all(plan))
      .flatMap(({ kind, ...row }) => (kind === 'doubted' ? [] : [{ ...row, kind }]))
      .toReversed()
      .slice(0, MAX_LISTED)
  }

  /** Oldest first. */
  async all(plan: PlanId): Promise<StoredVersion[]> {
    return (await this.summaries(plan).orderBy('upto').execute()).map((row) => StoredVersion.parse(row))
  }

  async find(plan: PlanId, upto: number): Promise<StoredVersion | null> {
    const row = await this.summaries(plan).where('upto', '=', upto).executeTakeFirst()
    return row === undefined ? null : StoredVersion.parse(row)
  }

  /** The packed state, or null if it must be rebuilt from the log. */
  async state(plan: PlanId, upto: number): Promise<Uint8Array | null> {
    return (await this.latestState(plan, upto - 1, upto))?.state ?? null
  }

  /** The latest stored state in (after, upto]. */
  async latestState(
    plan: PlanId,
    after: number,
    upto: number,
  ): Promise<{ upto: number; state: Uint8Array } | null> {
    const row = await this.of(plan)
      .select(['upto', 'state'])
      .where('upto', '>', after)
      .where('upto', '<=', upto)
      .where('state', 'is not', null)
      .$narrowType<{ state: Uint8Array }>()
      .orderBy('upto', 'desc')
      .limit(1)
      .executeTakeFirst()
    return row ?? null
  }

  /** The log position of the latest version, or 0. */
  async latestSeq(plan: PlanId): Promise<number> {
    return (await this.maxSeq(plan)).rows[0]?.seq ?? 0
  }

  /** A position has one version. Only a named one replaces another. */
  async save(plan: PlanId, upto: number, { kind, name, author }: NewVersion): Promise<void> {
    const existing = await this.find(plan, upto)
    if (existing !== null && kind !== 'named') return
    const at = existing?.at ?? (await this.log.timeOf(plan, upto))
    if (at === null) throw new RangeError(`plan ${plan} has no log position ${upto}`)
    const version = { upto, kind, name: name ?? null, author, writers: existing?.writers ?? null, at }
    await this.replace(plan, version, await this.state(plan, upto))
    this.db.afterCommit(() => this.onPending(plan))
  }

  async replace(
    plan: PlanId,
    version: Omit<StoredVersion, 'bytes'>,
    state: Uint8Array | null,
  ): Promise<void> {
    const { upto, kind, name, author, at } = version
    const writers = version.writers === null ? null : JSON.stringify(version.writers)
    const sum = versionChecksum(plan, version, state)
    await this.remove(plan, upto)
    await this.query
      .insertInto('versions')
      .values({ plan, upto, kind, name, author, writers, at, state, sum })
      .execute()
  }

  async remove(plan: PlanId, upto: number): Promise<void> {
    await this.query.deleteFrom('versions').where('plan', '=', plan).where('upto', '=', upto).execute()
  }

  /** The size of all plans' stored states. */
  async totalBytes(): Promise<number> {
    const row = await this.query
      .selectFrom('versions')
      .select(sql<number | null>`sum(length(state))`.as('bytes'))
      .executeTakeFirst()
    return row?.bytes ?? 0
  }

  /** Plans with versions that are not materialized, for example after a crash. */
  async pendingPlans(): Promise<PlanId[]> {
    const rows = await this.query
      .selectFrom('versions')
      .select('plan')
      .distinct()
      .where('writers', 'is', null)
      .execute()
    return rows.map(({ plan }) => plan)
  }

  private of(plan: PlanId) {
    return this.query.selectFrom('versions').where('plan', '=', plan)
  }

  private summaries(plan: PlanId) {
    return this.of(plan)
      .select(['upto', 'kind', 'name', 'author', 'writers', 'at'])
      .select(sql<number>`coalesce(length(state), 0)`.as('bytes'))
  }
}
