import { PassThrough, type Readable } from 'node:stream'
import { Worker } from 'node:worker_threads'
import type { CommitteeId } from '#shared/plan/ids.ts'
import type { ExportRequest } from '../../store/archive/exportArchive.ts'

const MAX_DOWNLOADS = 4
/** A download holds a database snapshot, which delays the database's own cleanup. */
const MAX_DURATION_MS = 3_600_000

/** Streams archives from threads of their own: in the pool, a slow download would block other jobs. */
export class ArchiveDownloads {
  private readonly running = new Map<CommitteeId, Readable>()
  private readonly onFault: (cause: unknown) => void

  constructor(onFault: (cause: unknown) => void) {
    this.onFault = onFault
  }

  hasRoomFor(committee: CommitteeId): boolean {
    return this.running.has(committee) || this.running.size < MAX_DOWNLOADS
  }

  /** Cancels the committee's previous download. Destroying the stream stops the export. */
  start(request: ExportRequest): Readable {
    const { running } = this
    const { committee } = request
    const output = new PassThrough()
    running.get(committee)?.destroy()
    running.set(committee, output)
    const worker = new Worker(new URL('./archiveWorker.ts', import.meta.url), {
      workerData: request,
      stdout: true,
    })
    const timer = setTimeout(() => output.destroy(), MAX_DURATION_MS).unref()
    worker.on('error', (cause) => {
      this.onFault(cause)
      output.destroy()
    })
    output.once('close', () => {
      clearTimeout(timer)
      if (running.get(committee) === output) running.delete(committee)
      void worker.terminate()
    })
    // Only a finished export ends the stream, so a failed one cannot look like a complete download.
    const exited = new Promise((resolve) => worker.once('exit', resolve))
    worker.stdout.once(
      'end',
      () => void exited.then((code) => (code === 0 ? output.end() : output.destroy())),
    )
    return worker.stdout.pipe(output, { end: false })
  }
}
