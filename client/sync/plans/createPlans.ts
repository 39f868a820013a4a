import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { DraftNote } from '#shared/text/draftNotes.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { call } from '../../api/call.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { readMembers } from '../storage/heldFacts.ts'
import { commonWords } from '../../i18n/common.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { fileCache } from '../files/fileCache.ts'
import { createPlan } from './createPlan.ts'
import type { CopyOwner } from '../planSession.ts'

/** Offline, they are those that this device last knew. */
async function memberNames({ user }: CopyOwner): Promise<string[]> {
  const listed = await withTimeout(
    call(memberApi.list).catch(() => null),
    null,
  )
  const rows = listed ?? (await readMembers(user.id).catch(() => undefined))?.rows ?? []
  return rows.map(({ name }) => name)
}

/** Creates imported plans in sequence. Returns the path to open: the plan, or home for several. Throws like createPlan. */
export async function createPlans(
  me: CopyOwner,
  plans: readonly (PlanContent & { notes?: readonly DraftNote[] })[],
): Promise<string> {
  const { importedVersion } = messagesNow(commonWords)
  for (const [hash, file] of new Map(plans.flatMap(({ files = [] }) => [...files])))
    await fileCache(me.user.id).put(hash, file)
  const people = await memberNames(me)
  let path = '/'
  // Home lists the newest first, so reversing keeps the file's order.
  for (const { front, blocks, nodes, notes = [] } of plans
    .map((plan) => withOwners(plan, people))
    .toReversed()) {
    const placed = { ...front, fields: firstPlacement(front, blocks) }
    const { plan } = await createPlan(me, placed, blocks, nodes, { versionName: importedVersion, notes })
    path = `/plan/${plan}`
  }
  return plans.length === 1 ? path : '/'
}
