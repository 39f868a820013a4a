import { workerData } from 'node:worker_threads'
import { exportArchive, type ExportRequest } from '../../store/archive/exportArchive.ts'

await exportArchive(workerData as ExportRequest, () => process.stdout)
