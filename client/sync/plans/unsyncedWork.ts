/** On a shared computer another user's text can be viewed and downloaded, but only its owner can send it (RULES L2). */
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { unsentWork } from '../holdings/holdings.ts'
import { readStored } from '../holdings/storedText.ts'
import { countUnsynced } from '../holdings/work.ts'
import { deviceUsers, expiredUser } from '../storage/deviceIndex.ts'
import { docOf, mergeAll } from '../yjs/updates.ts'

export type OthersWork = { plan: PlanId; title: string | null; places: number; user: UserId; name: string }

/**
 * Other users' unsynced work. With nobody signed in, only that of a user whose session expired: after a deliberate
 * sign-out nothing is shown, until somebody of the same `committee` signs in.
 */
export async function othersWork(me: UserId | null, committee?: CommitteeId): Promise<OthersWork[]> {
  const ended = me === null ? await expiredUser() : null
  const others =
    me === null
      ? []
      : (await deviceUsers()).filter(
          ({ user, signedOutOf = committee }) => user !== me && signedOutOf === committee,
        )
  if (ended !== null) others.push(ended)
  const work = await Promise.all(
    others.map(async ({ user, name }) =>
      (await unsentWork([user]))
        .filter(({ known }) => known !== undefined)
        .map(({ plan, title, work }) => ({ plan, title, places: countUnsynced(work), user, name })),
    ),
  )
  return work.flat().filter(({ places }) => places > 0)
}

/** The user's local copy of a plan as plain text. */
export async function textOnDevice(user: UserId, plan: PlanId): Promise<string> {
  const { rows } = await readStored(user, plan)
  if (rows.length === 0) return ''
  const doc = docOf(mergeAll(rows.map((row) => row.update)))
  const { front, blocks } = blocksOfDoc(doc)
  return sourceOf(front, blocks)
}
