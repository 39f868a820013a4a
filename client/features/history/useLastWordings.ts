import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import { type Deletion, MAX_DELETIONS } from '#shared/wire/history.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { fetchDeletions } from './deletions.ts'

/** The deletion of a change's block, with that passage alone, if the block was edited before it was deleted. */
export type LastWordingOf = (change: BlockDifference) => Deletion | undefined

const lookupIn =
  (deletions: readonly Deletion[] = []): LastWordingOf =>
  (change) => {
    if (change.kind !== 'removed') return undefined
    const { id, text } = change.before
    const deletion = deletions.find(({ passages }) => passages.some(({ block }) => block === id))
    const passage = deletion?.passages.find(({ block }) => block === id)
    return deletion && passage && passage.text !== text ? { ...deletion, passages: [passage] } : undefined
  }

/** How a diff's deleted blocks last stood. `loading` gives the lookup while the server has not answered yet. */
export function useLastWordings(
  session: PlanSession,
  changes: readonly BlockDifference[],
  since: number | undefined,
): { lastWordingOf: LastWordingOf; loading: (() => Promise<LastWordingOf>) | null } {
  const { role } = useMe()
  const blocks = changes
    .flatMap((change) => (change.kind === 'removed' ? change.before.id : []))
    .slice(0, MAX_DELETIONS)
  const load = (): Promise<Deletion[]> => fetchDeletions(session, { since, blocks, limit: MAX_DELETIONS })
  const key = maySeeHistory(role) && blocks.length > 0 ? `last wordings ${hashOf(blocks.join())}` : null
  const { data, isLoading } = useServerData(key, load)
  return {
    lastWordingOf: lookupIn(data),
    // Offline, the wording that is shown can still be restored.
    loading: isLoading ? () => load().then(lookupIn, () => lookupIn()) : null,
  }
}
