import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { BackupJobs } from './backupWorker.ts'

/** Runs one job in a thread of its own, and waits until that has let go of its files. Errors keep their `code`. */
export async function inWorker<Name extends keyof BackupJobs>(
  name: Name,
  input: Parameters<BackupJobs[Name]>[0],
): Promise<Awaited<ReturnType<BackupJobs[Name]>>> {
  const worker = new Worker(new URL('./backupWorker.ts', import.meta.url), { workerData: { name, input } })
  const [[result]] = await Promise.all([
    once(worker, 'message'),
    // A search has closed its files, and may have left a read of a stalled drive behind.
    name === 'findBackups' || once(worker, 'exit'),
  ])
  return result
}
