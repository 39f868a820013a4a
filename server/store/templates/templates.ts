import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'
import { randomId } from '../secrets.ts'

export type Template = {
  id: string
  committee: CommitteeId
  name: string
  createdBy: UserId
  createdAt: number
  /** 1 if a federation offers it to its committees. */
  shared: number
}

/** Plans saved as templates (存为模板). */
export class Templates extends Repository {
  async add(template: Omit<Template, 'id' | 'shared'>, content: string): Promise<Template> {
    const { committee, name, createdBy, createdAt } = template
    const id = randomId()
    await this.query
      .insertInto('templates')
      .values({ id, committee, name, created_by: createdBy, created_at: createdAt, content })
      .execute()
    return { id, shared: 0, ...template }
  }

  /** Newest first. */
  list(committee: CommitteeId): Promise<Template[]> {
    return this.visibleTo(committee)
      .select(['id', 'committee', 'name', 'shared', 'created_by as createdBy', 'created_at as createdAt'])
      .orderBy('created_at', 'desc')
      .orderBy('name')
      .execute()
  }

  async content(committee: CommitteeId, id: string): Promise<string | null> {
    const row = await this.visibleTo(committee).select('content').where('id', '=', id).executeTakeFirst()
    return row?.content ?? null
  }

  async remove(id: string): Promise<void> {
    await this.query.deleteFrom('templates').where('id', '=', id).execute()
  }

  async setShared(id: string, shared: boolean): Promise<void> {
    await this.query
      .updateTable('templates')
      .set({ shared: Number(shared) })
      .where('id', '=', id)
      .execute()
  }

  /** The committee's own, and those that its federation shares. */
  private visibleTo(committee: CommitteeId) {
    const parent = this.query
      .selectFrom('affiliations as a')
      .select('a.federation')
      .where('a.committee', '=', committee)
    return this.query
      .selectFrom('templates')
      .where((eb) => eb('committee', '=', committee).or(eb('committee', '=', parent).and('shared', '=', 1)))
  }
}
