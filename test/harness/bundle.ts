import { createBundle } from '../../server/features/publish/bundle.ts'
import { type Verified, verifyBundle } from '#shared/documents/bundle/verify.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { TestApp } from './testApp.ts'

/** The plan's bundle, verified. Rejects with the fault. */
export async function bundleOf({ store }: TestApp, id: PlanId): Promise<Verified> {
  const plan = await store.plans.find(id)
  const verdict = await verifyBundle(Buffer.from((plan && (await createBundle(store, plan))?.file) ?? ''))
  if (!verdict.ok) throw new Error(verdict.fault)
  return verdict.bundle
}
