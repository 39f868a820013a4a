import { setImmediate } from 'node:timers/promises'
import type { Deps } from '../../../features/deps.ts'
import type { Job } from '../../types.ts'
import { storeBaselines } from './baselines.ts'

/** At each start, stores the baselines that the data lacks, as after an upgrade, an import or a recovery. */
export function storeMissingBaselines({ store, ops }: Pick<Deps, 'store' | 'ops'>): Job {
  let isClosed = false
  let running: Promise<void> | undefined
  const fault = (cause: unknown): void => ops.fault(cause)
  const run = async (): Promise<void> => {
    for (const plan of await store.baselines.missing()) {
      // Requests are answered between the years.
      await setImmediate()
      if (isClosed) return
      const committee = await store.plans.committeeOf(plan)
      if (committee !== null)
        await store.transaction(() => storeBaselines(store, plan), { committee }).catch(fault)
    }
  }
  return {
    start: () => void (running = run().catch(fault)),
    async close() {
      isClosed = true
      await running
    },
  }
}
