/** Secrets that crossed an office on plain http may have been overheard, and must not work from the internet (RULES O10). */
import type { CommitteeId } from '#shared/plan/ids.ts'
import { isLoopback } from '../../lib/clientAddress.ts'
import type { Store } from '../../store/store.ts'

/** It writes no event, because a repeated move would take that for work done here (`compareWithCopy`). */
async function retire(store: Store, committee: CommitteeId, madeBy: number, at: number): Promise<void> {
  await store.sessions.limitToArrival(committee, madeBy)
  await store.invites.fill(committee, madeBy)
  await store.apiTokens.revokeOlder(committee, madeBy, at)
  await store.calendarFeeds.removeOlder(committee, madeBy)
  await store.loginLinks.removeOfCommittee(committee)
  await store.joinRequests.removeOfCommittee(committee)
  for (const { id } of await store.federationInvites.list(committee, 0))
    await store.federationInvites.revoke(committee, id, at)
}

function isOverheard(address: string): boolean {
  const { protocol, hostname } = new URL(address)
  return protocol === 'http:' && hostname !== 'localhost' && !isLoopback(hostname.replace(/^\[|\]$/g, ''))
}

/**
 * Call it before the server notes `url` as its address. Data also gets from http to https without a move: by a
 * restore, a copied folder or a new setting.
 */
export async function retireOfficeCredentials(store: Store, url: string, at: number): Promise<void> {
  const before = (await store.meta.address()) ?? url
  const arrivals = (await store.moves.list('arrival')).filter(({ isRetired }) => !isRetired)
  const goesPublic = isOverheard(before) && url.startsWith('https:')
  if (arrivals.length === 0 && !goesPublic) return
  await store.transaction(async () => {
    for (const move of arrivals) {
      // Data that has been served here holds credentials of this address too.
      await retire(store, move.committee, before === url ? move.at : Number.MAX_SAFE_INTEGER, at)
      await store.moves.save('arrival', { ...move, isRetired: true })
    }
    if (goesPublic)
      for (const { id } of await store.committees.list()) await retire(store, id, Number.MAX_SAFE_INTEGER, at)
    await store.meta.setAddress(url)
  })
}
