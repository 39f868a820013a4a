import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { DraftNote } from '#shared/text/draftNotes.ts'
import { commonWords } from '../../i18n/common.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { fileCache } from '../files/fileCache.ts'
import { createPlan } from './createPlan.ts'
import type { CopyOwner } from '../planSession.ts'

/** Creates imported plans in sequence. Returns the path to open: the plan, or home for several. Throws like createPlan. */
export async function createPlans(
  me: CopyOwner,
  plans: readonly (PlanContent & { notes?: readonly DraftNote[] })[],
): Promise<string> {
  const { importedVersion } = messagesNow(commonWords)
  for (const [hash, file] of new Map(plans.flatMap(({ files = [] }) => [...files])))
    await fileCache(me.user.id).put(hash, file)
  let path = '/'
  // Home lists the newest first, so reversing keeps the file's order.
  for (const { front, blocks, nodes, notes = [] } of plans.toReversed()) {
    const placed = { ...front, fields: firstPlacement(front, blocks) }
    const { plan } = await createPlan(me, placed, blocks, nodes, { versionName: importedVersion, notes })
    path = `/plan/${plan}`
  }
  return plans.length === 1 ? path : '/'
}
