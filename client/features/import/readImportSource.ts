import { textWithTables } from '#shared/reading/inputs/formats/delimited.ts'
import { type ReadPart, readParts, type ReadParts } from '#shared/writing/import/readParts.ts'
import type { DraftNote } from '#shared/text/draftNotes.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import type { ImportProblem } from './messages.ts'
import { prefetch } from '../../lib/prefetch.ts'

export type Imported = ReadPart & { notes?: readonly DraftNote[] }

export type ImportSource = { withoutClutter: boolean } & (
  | { kind: 'text'; text: string }
  | { kind: 'file'; bytes: Uint8Array; file: string }
)

export type SourceReadResult =
  | { ok: true; read: ReadParts; planTag?: string | undefined }
  | { ok: false; why: ImportProblem }

// Cache the worker's script, so that importing works offline.
prefetch(async () => {
  const { default: workerUrl } = await import('./readWorker.ts?worker&url')
  return (await fetch(workerUrl)).blob()
})

/** Longer texts are read in a worker, to keep the page responsive. */
const MAX_MAIN_THREAD_LENGTH = 200_000
/** Generous, for old PCs: the user can cancel sooner. */
const TIMEOUT_MS = 60_000

/**
 * Reads an import source. Files and long texts go to a worker, so they cannot crash the page. Rejects if `signal`
 * aborts or the worker fails. `onOpened` is called once the file's text is extracted.
 */
export function readImportSource(
  source: ImportSource,
  signal: AbortSignal,
  onOpened?: () => void,
): Promise<SourceReadResult> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    if (source.kind === 'text' && source.text.length <= MAX_MAIN_THREAD_LENGTH) {
      const file = textWithTables(source.text)
      resolve(
        file.ok ? { ok: true, read: readParts(file.document, newBlockId, source.withoutClutter) } : file,
      )
      return
    }
    const worker = new Worker(new URL('./readWorker.ts', import.meta.url), { type: 'module' })
    const end = (): void => {
      clearTimeout(timer)
      worker.terminate()
    }
    const fail = (cause: Error): void => {
      end()
      reject(cause)
    }
    const timer = setTimeout(() => {
      end()
      resolve({ ok: false, why: 'too-much' })
    }, TIMEOUT_MS)
    signal.addEventListener('abort', () => fail(signal.reason as Error))
    worker.addEventListener('message', ({ data }: MessageEvent<SourceReadResult | 'opened'>) => {
      if (data === 'opened') return onOpened?.()
      end()
      resolve(data)
    })
    worker.addEventListener('error', ({ message }) => fail(new Error(message)))
    worker.postMessage(source, [])
  })
}
