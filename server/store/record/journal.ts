import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { z } from 'zod'
import { type CommitteeId, EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { type CommitteeEventBody, StampedCommitteeEvent } from '#shared/record/events.ts'
import { firstBroken, firstUnexplained, stamp, type Stamped } from '#shared/record/journal.ts'
import { Recovered } from '#shared/record/recovered.ts'
import { at as itemAt } from '#shared/text/merge/node.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import { randomId } from '../secrets.ts'
import { withoutSuggestionContent } from './outline.ts'

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

export const planScope = (plan: PlanId): string => `plan:${plan}`
export const committeeScope = (committee: CommitteeId): string => `committee:${committee}`

const BATCH_ROWS = 500
/** A batch ends with the event that reaches this size. */
const BATCH_BYTES = 1024 * 1024

const JournalRow = z.object({
  seq: z.number(),
  id: EventId,
  author: UserId,
  at: z.number(),
  body: z.unknown(),
  salt: z.string().nullable(),
  payloadHash: z.string(),
  hash: z.string(),
})
export type JournalRow = z.infer<typeof JournalRow>

export type AuditEvent<Kind extends CommitteeEventBody['kind']> = StampedCommitteeEvent & {
  body: CommitteeEventBody & { kind: Kind }
}

type NewRow = { id: EventId; author: UserId; at: number; body: unknown }

const toEvent = (row: { body: string | null }): JournalRow =>
  JournalRow.parse({ ...row, body: JSON.parse(row.body ?? 'null') })

/** Accepts corrupt values, so that they fail the hash check instead of throwing. */
const UntrustedRow = z.object({
  seq: z.number(),
  id: z.coerce.string(),
  author: z.coerce.string(),
  at: z.number().catch(Number.NaN),
  body: z.string().nullable().catch('').transform(parseLeniently),
  salt: z.string().nullable().catch(''),
  payloadHash: z.coerce.string(),
  hash: z.coerce.string(),
})

function parseLeniently(json: string | null): unknown {
  try {
    return JSON.parse(json ?? 'null')
  } catch {
    return json
  }
}

const bodyField = (name: string) => sql<string>`body ->> ${sql.lit(name)}`
/** SQLite leaves out a suggestion's content, so that it never reaches the heap. */
const emptiedBody = sql<string | null>`CASE WHEN ${bodyField('kind')} = 'comment'
  THEN json_replace(body, '$.patch', 0, '$.base', 0) ELSE body END`
const bodyBytes = sql<number>`coalesce(octet_length(body), 0)`

/** What one author has in a journal. `bytes` are those of the bodies that are not erased. */
export type Usage = { author: string; events: number; bytes: number }

/** Hash-chained event journals, one per plan and one per committee. */
export class JournalStore extends Repository {
  private readonly last = prepare(this.db, (scope: string) =>
    this.query
      .selectFrom('journal')
      .select(['seq', 'hash', 'at'])
      .where('scope', '=', scope)
      .orderBy('seq', 'desc')
      .limit(sql.lit(1)),
  )

  async find(scope: string, id: EventId): Promise<JournalRow | null> {
    const row = await this.events(scope).where('event', '=', id).executeTakeFirst()
    return row === undefined ? null : toEvent(row)
  }

  /** All events from `seq` on, inclusive. */
  async from(scope: string, seq: number): Promise<JournalRow[]> {
    return (await this.events(scope).where('seq', '>=', seq).execute()).map(toEvent)
  }

  /** Up to `limit` events after `seq`, in order, in batches that are small enough to hold in memory. */
  async *batches(scope: string, seq = 0, limit = Infinity): AsyncGenerator<JournalRow[], undefined> {
    for await (const rows of this.rowBatches(scope, seq, limit)) yield rows.map(toEvent)
  }

  /** All events after `seq`, in order, without the content of suggestions. */
  async outlines(scope: string, seq = 0): Promise<JournalRow[]> {
    if (this.db.engine === 'sqlite') {
      const rows = await this.events(scope, emptiedBody).where('seq', '>', seq).execute()
      return rows.map(toEvent).map(withoutSuggestionContent)
    }
    // PostgreSQL's JSON refuses some strings that an event may hold.
    const events: JournalRow[] = []
    for await (const batch of this.batches(scope, seq)) events.push(...batch.map(withoutSuggestionContent))
    return events
  }

  usage(scope: string): Promise<Usage[]> {
    return this.query
      .selectFrom('journal')
      .select(['author', sql<number>`count(*)`.as('events'), sql<number>`sum(${bodyBytes})`.as('bytes')])
      .where('scope', '=', scope)
      .groupBy('author')
      .execute()
  }

  /** All events in order, or only those of the given kinds. A whole plan's can be too large: prefer `outlines`. */
  async all(scope: string, kinds?: readonly string[]): Promise<JournalRow[]> {
    const events = this.events(scope)
    return (
      await (kinds === undefined ? events : events.where(bodyField('kind'), 'in', kinds)).execute()
    ).map(toEvent)
  }

  /** The latest event's number, or 0. */
  async head(scope: string): Promise<number> {
    return (await this.last(scope)).rows[0]?.seq ?? 0
  }

  async lastHash(scope: string): Promise<string | undefined> {
    return (await this.last(scope)).rows[0]?.hash
  }

  /** The latest event's time, or 0. */
  async lastTime(scope: string): Promise<number> {
    return (await this.last(scope)).rows[0]?.at ?? 0
  }

  /** The latest time of any event outside this span, or 0. */
  async newestTime({ after, until }: { after: number; until: number }): Promise<number> {
    const row = await this.query
      .selectFrom('journal')
      .select(({ fn }) => fn.max<number | null>('at').as('at'))
      .where((eb) => eb('at', '<=', after).or('at', '>', until))
      .executeTakeFirst()
    return row?.at ?? 0
  }

  /** `head` for many scopes in one query. PostgreSQL only. */
  async heads(scopes: readonly string[]): Promise<Map<string, number>> {
    const { rows } = await this.db.execute<{ name: string; seq: number }>(
      `SELECT name, seq FROM unnest($1::text[]) name,
       LATERAL (SELECT seq FROM journal WHERE scope = name ORDER BY seq DESC LIMIT 1) latest`,
      [scopes],
    )
    return new Map(rows.map(({ name, seq }) => [name, seq]))
  }

  /** Numbers, hashes and appends an event. Its id must be new in the scope. */
  async append(scope: string, event: NewRow): Promise<JournalRow> {
    return itemAt(await this.appendAll(scope, [event]), 0)
  }

  /** The same for several events, in their order. */
  async appendAll(scope: string, events: readonly NewRow[]): Promise<JournalRow[]> {
    const [last = null] = (await this.last(scope)).rows
    const rows: JournalRow[] = []
    for (const event of events)
      rows.push(JournalRow.parse(stamp(scope, rows.at(-1) ?? last, event, randomId(), sha256)))
    const values = rows.map(({ id, body, payloadHash, ...columns }) => ({
      ...columns,
      scope,
      event: id,
      body: JSON.stringify(body),
      payload_hash: payloadHash,
    }))
    for (let from = 0; from < values.length; from += BATCH_ROWS)
      await this.query
        .insertInto('journal')
        .values(values.slice(from, from + BATCH_ROWS))
        .execute()
    return rows
  }

  /** Appends a user's action to their committee's journal. */
  async audit(
    by: { committee: CommitteeId; user: UserId },
    at: number,
    body: CommitteeEventBody,
  ): Promise<void> {
    await this.append(committeeScope(by.committee), {
      id: EventId.parse(randomId()),
      author: by.user,
      at,
      body,
    })
  }

  /** A committee's events of these kinds, in order. An erased one has no kind. */
  async audited<Kind extends CommitteeEventBody['kind']>(
    committee: CommitteeId,
    kinds: readonly Kind[],
  ): Promise<AuditEvent<Kind>[]> {
    const rows = await this.all(committeeScope(committee), kinds)
    return StampedCommitteeEvent.array().parse(rows) as AuditEvent<Kind>[]
  }

  /** Erases an event's payload and salt; the chain stays valid (RULES J5). Checkpoint after the commit. */
  async erase(scope: string, id: EventId): Promise<void> {
    await this.query
      .updateTable('journal')
      .set({ body: null, salt: null })
      .where('scope', '=', scope)
      .where('event', '=', id)
      .execute()
  }

  /** Gives an event the payload that a recovery could not find. False if that is not what its hash covers. */
  async fill(scope: string, event: JournalRow, body: unknown, salt: string): Promise<boolean> {
    if (stamp(scope, null, { ...event, body }, salt, sha256).payloadHash !== event.payloadHash) return false
    await this.query
      .updateTable('journal')
      .set({ body: JSON.stringify(body), salt })
      .where('scope', '=', scope)
      .where('event', '=', event.id)
      .execute()
    return true
  }

  /** The number of the first event that fails verification, or null (RULES J2). */
  async firstBroken(scope: string): Promise<number | null> {
    const rows: Stamped[] = []
    for await (const batch of this.rowBatches(scope, Number.MIN_SAFE_INTEGER, Infinity)) {
      const events = batch.map((row) => UntrustedRow.parse(row))
      const broken = await firstBroken(scope, events, sha256, rows.at(-1))
      if (broken !== null) return broken
      rows.push(...events.map(withoutSuggestionContent))
    }
    const lost = rows.some(({ body }) => body === null) ? (await this.gaps(scope)).bodies : []
    return firstUnexplained(rows, false, new Set(lost))
  }

  /** Null unless the committee was rebuilt from its members' devices, which its first event then says. */
  async recovery(committee: CommitteeId): Promise<(Recovered & { author: UserId; at: number }) | null> {
    const row = await this.events(committeeScope(committee)).where('seq', '=', 1).executeTakeFirst()
    const body = Recovered.safeParse(parseLeniently(row?.body ?? null)).data
    return row && body ? { ...body, author: UserId.parse(row.author), at: row.at } : null
  }

  /** What a recovery could not find of a plan's record: bodies by their event's number, and the texts of rounds. */
  async gaps(scope: string): Promise<{ bodies: number[]; rounds: EventId[] }> {
    const id = PlanId.safeParse(scope.slice('plan:'.length)).data
    const plan =
      id && (await this.query.selectFrom('plans').select('committee').where('id', '=', id).executeTakeFirst())
    const recovery = plan && (await this.recovery(plan.committee))
    return recovery?.gaps.find((gap) => gap.plan === id) ?? { bodies: [], rounds: [] }
  }

  private async *rowBatches(scope: string, seq: number, limit: number) {
    for (let [after, left] = [seq, limit]; left > 0;) {
      const wanted = Math.min(left, BATCH_ROWS)
      const sizes = await this.query
        .selectFrom('journal')
        .select(['seq', bodyBytes.as('bytes')])
        .where('scope', '=', scope)
        .where('seq', '>', after)
        .orderBy('seq')
        .limit(wanted)
        .execute()
      let bytes = 0
      for (const row of sizes) {
        bytes += row.bytes
        if (bytes < BATCH_BYTES && row !== sizes.at(-1)) continue
        yield await this.events(scope).where('seq', '>', after).where('seq', '<=', row.seq).execute()
        after = row.seq
        bytes = 0
      }
      left = sizes.length < wanted ? 0 : left - wanted
    }
  }

  private events(scope: string, body = sql<string | null>`body`) {
    return this.query
      .selectFrom('journal')
      .select([
        'seq',
        'event as id',
        'author',
        'at',
        body.as('body'),
        'salt',
        'payload_hash as payloadHash',
        'hash',
      ])
      .where('scope', '=', scope)
      .orderBy('seq')
  }
}
