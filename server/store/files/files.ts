import { createHash } from 'node:crypto'
import { type FileContent, type FileContents, FileHash, type FileInfo } from '#shared/plan/files/file.ts'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'

export const nativeHash = (bytes: Uint8Array): FileHash =>
  FileHash.parse(createHash('sha256').update(bytes).digest('hex'))

/** Images and attachments. Content is stored once per hash and read only through a plan's link to it. */
export class Files extends Repository {
  async add(plan: PlanId, { hash, type, bytes }: FileContent & { hash: FileHash }): Promise<void> {
    await this.query
      .insertInto('files')
      .values({ hash, type, size: bytes.length, bytes })
      .onConflict((conflict) => conflict.doNothing())
      .execute()
    await this.link(plan, hash)
  }

  async link(plan: PlanId, hash: FileHash): Promise<void> {
    await this.query
      .insertInto('plan_files')
      .values({ plan, hash })
      .onConflict((conflict) => conflict.columns(['plan', 'hash']).doUpdateSet({ unused_since: null }))
      .execute()
  }

  /** The committee's plans that have this file, including deleted ones. */
  async plansWith(committee: CommitteeId, hash: FileHash): Promise<PlanId[]> {
    const rows = await this.query
      .selectFrom('plan_files')
      .innerJoin('plans', 'plans.id', 'plan_files.plan')
      .select('plans.id')
      .where('plan_files.hash', '=', hash)
      .where('plans.committee', '=', committee)
      .execute()
    return rows.map(({ id }) => id)
  }

  async hashesOf(plan: PlanId): Promise<Set<FileHash>> {
    const rows = await this.query.selectFrom('plan_files').select('hash').where('plan', '=', plan).execute()
    return new Set(rows.map(({ hash }) => hash))
  }

  /** The type and size of each of a plan's files, without reading them. */
  async describe(plan: PlanId): Promise<Pick<FileInfo, 'hash' | 'type' | 'size'>[]> {
    return this.query
      .selectFrom('plan_files')
      .innerJoin('files', 'files.hash', 'plan_files.hash')
      .select(['files.hash', 'files.type', 'files.size'])
      .where('plan_files.plan', '=', plan)
      .execute()
  }

  async find(plan: PlanId, hash: FileHash): Promise<FileContent | null> {
    const row = await this.query
      .selectFrom('plan_files')
      .innerJoin('files', 'files.hash', 'plan_files.hash')
      .select(['files.type', 'files.bytes'])
      .where('plan_files.plan', '=', plan)
      .where('plan_files.hash', '=', hash)
      .executeTakeFirst()
    return row === undefined ? null : { type: row.type, bytes: new Uint8Array(row.bytes) }
  }

  /** Leaves out the files that the plan does not have. */
  async findAll(plan: PlanId, hashes: readonly FileHash[]): Promise<FileContents> {
    const files = new Map<FileHash, FileContent>()
    for (const hash of hashes) {
      const file = await this.find(plan, hash)
      if (file !== null) files.set(hash, file)
    }
    return files
  }

  /** Returns since when each of these files has been unused. Linking a file again starts the count anew. */
  async markUnused(
    plan: PlanId,
    hashes: readonly FileHash[],
    at: number,
  ): Promise<Map<FileHash, number | null>> {
    await this.query
      .updateTable('plan_files')
      .set({ unused_since: at })
      .where('plan', '=', plan)
      .where('hash', 'in', hashes)
      .where((eb) => eb('unused_since', 'is', null).or('unused_since', '>', at))
      .execute()
    const rows = await this.query.selectFrom('plan_files').selectAll().where('plan', '=', plan).execute()
    return new Map(rows.map((row) => [row.hash, row.unused_since]))
  }

  /** Removes the link, and the content unless another plan has it. */
  async remove(plan: PlanId, hash: FileHash): Promise<void> {
    await this.query.deleteFrom('plan_files').where('plan', '=', plan).where('hash', '=', hash).execute()
    await this.query
      .deleteFrom('files')
      .where('hash', '=', hash)
      .where('hash', 'not in', this.query.selectFrom('plan_files').select('hash').where('hash', '=', hash))
      .execute()
  }

  /** Removes a plan's links, and the content that no other plan has. */
  async removeAll(plan: PlanId): Promise<void> {
    await this.query.deleteFrom('plan_files').where('plan', '=', plan).execute()
    await this.query
      .deleteFrom('files')
      .where('hash', 'not in', this.query.selectFrom('plan_files').select('hash'))
      .execute()
  }
}
