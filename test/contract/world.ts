import * as Y from 'yjs'
import { createCommittee } from '../../server/features/people/founding.ts'
import type { Database } from '../../server/store/database.ts'
import { Session } from '../../server/store/people/sessions.ts'
import { randomId } from '../../server/store/secrets.ts'
import { Store } from '../../server/store/store.ts'
import { PlanId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'

export const NOW = Date.UTC(2026, 0, 8, 9)

/** A store on an empty database, with a committee and helpers that use only the repositories. */
export async function createWorld(db: Database) {
  const store = new Store(db)
  const { committee } = await createCommittee(store, { committee: '工会', chair: '王敏' }, NOW)
  const person = async (role: Role): Promise<Session> => {
    const { id } = await store.members.add(committee, { name: '某人', role }, NOW)
    await store.shares.setAllPlans(committee, id, true)
    return Session.parse(await store.sessions.find(await store.sessions.create(id, committee, NOW), NOW))
  }
  const chair = await person('chair')
  /** Creates a plan with one update in its log. */
  const plan = async (): Promise<PlanId> => {
    const id = PlanId.parse(randomId())
    const doc = new Y.Doc()
    doc.getMap('front').set('title', '计划')
    await store.plans.create({
      id,
      committee,
      author: chair.user,
      first: Y.encodeStateAsUpdate(doc),
      at: NOW,
      session: chair.session,
    })
    return id
  }
  return { db, store, committee, chair, person, plan, now: NOW }
}

export type OpenWorld = () => ReturnType<typeof createWorld>
