/** Works on backups off the main thread, so that neither they nor a slow drive stall editing. */
import { parentPort, workerData } from 'node:worker_threads'
import { findBackups } from './findBackups.ts'
import { stageBackup } from './restore.ts'
import { writeDaily } from './writeDaily.ts'

const jobs = { findBackups, stageBackup, writeDaily }
export type BackupJobs = typeof jobs

const { name, input } = workerData as { name: keyof BackupJobs; input: unknown }
parentPort?.postMessage(await Reflect.apply(jobs[name], undefined, [input]), [])
