import { z } from 'zod'
import { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { Stage } from '#shared/record/roles.ts'
import type { Database } from '../database.ts'
import { prepare } from '../prepare.ts'
import { planScope } from '../record/journal.ts'
import { Repository } from '../repository.ts'
import type { UpdateLog } from './updateLog.ts'

/** A plan without its text. `seq` is the latest log position. */
export const PlanRecord = z.object({
  id: PlanId,
  committee: CommitteeId,
  stage: Stage,
  createdBy: UserId,
  createdAt: z.number(),
  editedAt: z.number(),
  seq: z.number(),
  amends: PlanId.nullable(),
  summary: SummaryKind.nullable(),
  summarises: PlanId.nullable(),
})
export type PlanRecord = z.infer<typeof PlanRecord>

const DeletedPlan = PlanRecord.extend({ deletedAt: z.number() })
export type DeletedPlan = z.infer<typeof DeletedPlan>

export const EMPTY_UPDATE = Uint8Array.of(0, 0)

type NewPlan = {
  id: PlanId
  committee: CommitteeId
  author: UserId
  session: string
  first: Uint8Array
  at: number
}

export class Plans extends Repository {
  private readonly log: UpdateLog
  private readonly byId = prepare(this.db, (id: PlanId) => this.live().where('p.id', '=', id))

  constructor(db: Database, log: UpdateLog) {
    super(db)
    this.log = log
  }

  /** Null if the plan does not exist or was deleted. */
  async find(id: PlanId): Promise<PlanRecord | null> {
    const [row] = (await this.byId(id)).rows
    return row === undefined ? null : PlanRecord.parse(row)
  }

  /** A committee's plans, most recently edited first. */
  async list(committee: CommitteeId): Promise<PlanRecord[]> {
    const rows = await this.live().where('p.committee', '=', committee).orderBy('l.at', 'desc').execute()
    return rows.map((row) => PlanRecord.parse(row))
  }

  /** True for deleted plans too. */
  async isIdTaken(id: PlanId): Promise<boolean> {
    return (await this.committeeOf(id)) !== null
  }

  /** Of deleted plans too. */
  async committeeOf(id: PlanId): Promise<CommitteeId | null> {
    const row = await this.query
      .selectFrom('plans')
      .select('committee')
      .where('id', '=', id)
      .executeTakeFirst()
    return row?.committee ?? null
  }

  /** Inserts a plan with its first update (RULES W8). */
  async create({ id, committee, author, session, first, at }: NewPlan): Promise<void> {
    await this.query
      .insertInto('plans')
      .values({ id, committee, created_by: author, created_at: at })
      .execute()
    await this.log.append(id, 0, [{ user: author, session, update: first }], at)
  }

  async remove(id: PlanId, at: number): Promise<void> {
    await this.query.updateTable('plans').set({ deleted_at: at }).where('id', '=', id).execute()
  }

  /** Most recently deleted first. */
  async listDeleted(committee: CommitteeId): Promise<DeletedPlan[]> {
    const rows = await this.all()
      .select('p.deleted_at as deletedAt')
      .where('p.committee', '=', committee)
      .where('p.deleted_at', 'is not', null)
      .where('p.purged_at', 'is', null)
      .orderBy('p.deleted_at', 'desc')
      .execute()
    return rows.map((row) => DeletedPlan.parse(row))
  }

  async restore(id: PlanId): Promise<void> {
    await this.query.updateTable('plans').set({ deleted_at: null }).where('id', '=', id).execute()
  }

  /** Destroys a deleted plan's text and record. Its log rows are emptied, because their numbers may have no gaps. */
  async purge(id: PlanId, at: number): Promise<void> {
    const { query } = this
    await query.updateTable('log').set({ body: EMPTY_UPDATE, sum: null }).where('plan', '=', id).execute()
    for (const table of ['snapshots', 'versions', 'client_ids', 'frozen_texts', 'plan_summaries'] as const)
      await query.deleteFrom(table).where('plan', '=', id).execute()
    await query.deleteFrom('journal').where('scope', '=', planScope(id)).execute()
    await query.updateTable('plans').set({ purged_at: at }).where('id', '=', id).execute()
  }

  async setStage(id: PlanId, stage: Stage): Promise<void> {
    await this.query.updateTable('plans').set({ stage }).where('id', '=', id).execute()
  }

  async setAmends(id: PlanId, amends: PlanId): Promise<void> {
    await this.query.updateTable('plans').set({ amends }).where('id', '=', id).execute()
  }

  async setSummary(id: PlanId, summary: SummaryKind, summarises: PlanId | null): Promise<void> {
    await this.query.updateTable('plans').set({ summary, summarises }).where('id', '=', id).execute()
  }

  /** The plan that amends this one, at any stage. */
  async amendmentOf(id: PlanId): Promise<PlanRecord | null> {
    const row = await this.live().where('p.amends', '=', id).executeTakeFirst()
    return row === undefined ? null : PlanRecord.parse(row)
  }

  private live() {
    return this.all().where('p.deleted_at', 'is', null)
  }

  private all() {
    return this.query
      .selectFrom('plans as p')
      .innerJoin('heads as h', 'h.plan', 'p.id')
      .innerJoin('log as l', 'l.row', 'h.row')
      .select(['p.id', 'p.committee', 'p.stage', 'p.created_by as createdBy', 'p.created_at as createdAt'])
      .select(['l.at as editedAt', 'l.seq', 'p.amends', 'p.summary', 'p.summarises'])
  }
}
