import { expect, test, vi } from 'vitest'
import { LogCompactor } from '../../../server/store/compaction/compactor.ts'
import { holdJob } from '../../harness/heldJobs.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[W10] requests during a compaction cause exactly one more, for the updates that it missed', async () => {
  const app = new TestApp()
  const { plan } = await app.committee()
  const onFault = vi.fn<(cause: unknown) => void>()
  const compactor = new LogCompactor(app.store, onFault)
  const compact = vi.spyOn(app.store.texts, 'compact')
  const job = holdJob('snapshot')
  compactor.compact(plan)
  await job.started
  for (let times = 0; times < 3; times++) compactor.compact(plan)
  job.release()
  await vi.waitFor(() => expect(compact).toHaveResolvedTimes(2), 20_000)
  expect(compact).toHaveBeenCalledTimes(2)
  compactor.compact(plan)
  await vi.waitFor(() => expect(compact).toHaveResolvedTimes(3), 20_000)
  expect(onFault).not.toHaveBeenCalled()
})
