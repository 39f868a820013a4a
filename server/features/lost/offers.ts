/** What devices have said about lost events. It is kept in the committee's journal, so backups and archives have it. */
import type { CommitteeId, EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { erasableContentOf, type ErasableItem, type ErasableVersion } from '#shared/record/erasable.ts'
import type { LostSummary } from '#shared/record/lostSummary.ts'
import type { Store } from '../../store/store.ts'

export type LostEventOffer = LostSummary & {
  plan: PlanId
  heldBy: UserId
  isByChair: boolean
  isReviewed: boolean
}

/** A record is not signed, so an offered erasure counts only on the word of the content's author, a chair or the restore. */
export const speaksFor = (
  offer: Pick<LostEventOffer, 'heldBy' | 'isByChair' | 'byRestore'>,
  author: UserId | null,
): boolean => offer.byRestore === true || offer.isByChair || offer.heldBy === author

/** Whether devices can hold events that the server has lost. A recovery ends with an import. */
export const mayHaveLost = async ({ meta, journal }: Store, committee: CommitteeId): Promise<boolean> =>
  (await meta.wasRestored()) || (await journal.audited(committee, ['imported'])).length > 0

/** Oldest first. A review covers the offers before it. */
export async function readOffers(store: Store, committee: CommitteeId): Promise<LostEventOffer[]> {
  const rows = await store.journal.audited(committee, ['events-lost', 'lost-events-reviewed'])
  const chairs = (await store.members.list(committee)).filter(({ role }) => role === 'chair')
  const offers: LostEventOffer[] = []
  for (const { author, body } of rows) {
    const isByChair = chairs.some(({ id }) => id === author)
    if (body.kind === 'events-lost')
      for (const event of body.events)
        offers.push({ ...event, plan: body.plan, heldBy: author, isByChair, isReviewed: false })
    if (body.kind !== 'lost-events-reviewed') continue
    const ids = new Set<EventId>(body.events)
    for (const offer of offers) offer.isReviewed ||= offer.plan === body.plan && ids.has(offer.id)
  }
  return offers
}

/** Current and former people of the committee. */
export async function readNames({ members }: Store, committee: CommitteeId): Promise<Map<UserId, string>> {
  const people = [...(await members.listWithGuests(committee)), ...(await members.listRemoved(committee))]
  return new Map(people.map(({ id, name }) => [id, name]))
}

/** What the record still has of the content that a lost erasure removed, and the versions that have it. */
export function findUnerased(
  items: ReadonlyMap<string, ErasableItem>,
  { erasure, versions: erased = [] }: Pick<LostSummary, 'erasure' | 'versions'>,
): { holders: ErasableVersion[]; content: string[] } {
  const item = erasure && items.get(erasure.kind === 'erase' ? erasure.event : erasure.item)
  if (erasure === undefined || item?.isWhole !== (erasure.kind === 'erase'))
    return { holders: [], content: [] }
  const contentIn = (versions: readonly ErasableVersion[]): string[] => {
    const { texts, files } = erasableContentOf(versions)
    if (erasure.kind === 'erase') return texts.flatMap(({ values }) => values)
    return [
      ...texts.filter(({ field }) => erasure.fields.includes(field)).flatMap(({ values }) => values),
      ...files.filter(({ hash }) => erasure.files.includes(hash)).map(({ name }) => name),
    ]
  }
  const holders = item.versions.filter(
    (version) => item.isWhole || (erased.includes(version.id) && contentIn([version]).length > 0),
  )
  return { holders, content: contentIn(holders) }
}
