import { CommitteeId } from '#shared/plan/ids.ts'
import type { TablePage } from '../archive/archivedTables.ts'
import { insertPages } from '../archive/insertPages.ts'
import { InstallationMeta } from '../meta.ts'
import { Repository } from '../repository.ts'
import { randomId } from '../secrets.ts'

export type Committee = { id: CommitteeId; name: string; createdAt: number }

export class Committees extends Repository {
  /** False until the first committee is founded. */
  async exist(): Promise<boolean> {
    return (await this.query.selectFrom('committees').select('id').limit(1).execute()).length > 0
  }

  /** Oldest first. */
  list(): Promise<Committee[]> {
    return this.query
      .selectFrom('committees')
      .select(['id', 'name', 'created_at as createdAt'])
      .orderBy('created_at')
      .orderBy('id')
      .execute()
  }

  async nameOf(id: CommitteeId): Promise<string> {
    const row = await this.query
      .selectFrom('committees')
      .select('name')
      .where('id', '=', id)
      .executeTakeFirst()
    return row?.name ?? ''
  }

  async rename(id: CommitteeId, name: string): Promise<void> {
    await this.query.updateTable('committees').set({ name }).where('id', '=', id).execute()
  }

  /** Adds a committee from verified rows, in the caller's transaction. */
  async insert(pages: AsyncIterable<TablePage>): Promise<void> {
    await insertPages(this.db, pages)
    await new InstallationMeta(this.db).ensureSigningKey()
  }

  async create(name: string, at: number): Promise<CommitteeId> {
    const id = CommitteeId.parse(randomId())
    await this.query.insertInto('committees').values({ id, name, created_at: at }).execute()
    // Now rather than at the first adoption, so that every backup holds the key.
    await new InstallationMeta(this.db).ensureSigningKey()
    return id
  }
}
