import { onTestFinished, vi } from 'vitest'
import { pool } from '../../server/lib/workers/jobs.ts'

/** Delays the result of this process's next worker job of that name, until it is released or failed. */
export function holdJob(name: string) {
  const [started, gate] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const run = pool.run.bind(pool)
  const spy = vi.spyOn(pool, 'run').mockImplementation(async (task, affinity) => {
    if (task.name !== name) return run(task, affinity)
    spy.mockRestore()
    const result = await run(task, affinity)
    started.resolve()
    await gate.promise
    return result
  })
  onTestFinished(() => gate.resolve())
  return { started: started.promise, release: gate.resolve, fail: gate.reject }
}
