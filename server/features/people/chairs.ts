import type { MemberRow } from '#shared/wire/api.ts'
import type { Chair } from '#shared/wire/restore.ts'
import type { LoginTarget } from '../../store/people/loginLinks.ts'
import type { Store } from '../../store/store.ts'

export const isJoinedChair = ({ role, joinedAt }: MemberRow): boolean => role === 'chair' && joinedAt !== null

/** The chairs of all committees, whom the operator may sign in. */
export async function listChairs(store: Store): Promise<{ chair: Chair; target: LoginTarget }[]> {
  const lists = (await store.committees.list()).map(async (committee) =>
    (await store.members.list(committee.id)).filter(isJoinedChair).map(({ id, name }) => ({
      chair: { id, name, committee: committee.name },
      target: { user: id, committee: committee.id },
    })),
  )
  return (await Promise.all(lists)).flat()
}
