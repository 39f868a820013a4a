import {
  BUNDLE_FORMAT,
  type BundleHeader,
  LATEST_VERSION,
  writeBundle,
} from '#shared/documents/bundle/format.ts'
import { exportFileName } from '#shared/documents/export/formats.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Reader } from '#shared/record/visibility.ts'
import { eventFor } from '#shared/record/withholding.ts'
import { ApiError } from '../../lib/apiError.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { loadFrozen } from '../adoption/frozenPlan.ts'
import { publicKey, sign } from '../adoption/signing.ts'
import { committeeNameDuring } from '../people/renaming.ts'

/** A bundle is made to be handed on, so it has no internal thread, whoever asks for it. */
const RECIPIENT: Reader = { user: null, role: 'reader' }

/** A plan's signed bundle, or null unless it is adopted. Rejects rather than sign a damaged record. */
export async function createBundle(
  store: Store,
  plan: PlanRecord,
): Promise<{ name: string; file: string } | null> {
  const frozen = await loadFrozen(store, plan.id)
  if (!frozen?.seal) return null
  const { seal } = frozen
  // Only the key that sealed a plan can sign its bundle, or pass that right on.
  if (seal.recovered !== undefined) throw new ApiError('key-lost')
  const journal = await store.journal.all(planScope(plan.id))
  if (
    journal[seal.seq - 1]?.hash !== seal.head ||
    (await store.journal.firstBroken(planScope(plan.id))) !== null
  )
    throw new Error(`the record of plan ${plan.id} is damaged; run gongni verify-log`)
  const state = await readRecordState(store, plan.id)
  const lost = new Set((await store.journal.gaps(planScope(plan.id))).bodies)
  const events = journal.map((event) =>
    lost.has(event.seq) ? { ...event, withheld: 'writers' as const } : eventFor(state, RECIPIENT, event),
  )
  const names = await store.members.namesOf(events.map(({ author }) => author))
  const header: BundleHeader = {
    format: BUNDLE_FORMAT,
    version: LATEST_VERSION,
    plan: plan.id,
    fingerprint: seal.fingerprint,
    committee: await committeeNameDuring(store, plan.committee, frozen.round),
    people: Array.from(names, ([id, name]) => ({ id, name })),
  }
  const text = parseFrozen(frozen.canonical)
  const images = imageFiles(text.document.blocks)
  const files = await store.files.findAll(plan.id, images)
  if (files.size < images.length) throw new Error(`an image of plan ${plan.id} is missing`)
  const content = { header, text, events, files, seal, issuer: await publicKey(store) }
  const file = await writeBundle(content, (signed) => sign(store, signed))
  return { name: exportFileName(text.document.title, 'jsonl'), file }
}
