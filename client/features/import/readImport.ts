import { textWithTables } from '../../../shared/inputs/formats/delimited.ts'
import { readParts, type ReadParts } from '../../../shared/inputs/readFile.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import type { ImportProblem } from './messages.ts'
import { prefetch } from '../../lib/prefetch.ts'

/** What is read in: a text that was pasted, or a file's bytes. */
export type ImportSource = { withoutClutter: boolean } & (
  { kind: 'text'; text: string } | { kind: 'file'; bytes: Uint8Array; file: string }
)

/** What was read, or why a file cannot be read. */
export type ReadImport =
  { ok: true; read: ReadParts; planTag?: string | undefined } | { ok: false; why: ImportProblem }

// The browser keeps it, so that a file is read without a network too.
prefetch(async () => {
  const { default: program } = await import('./readWorker.ts?worker&url')
  return (await fetch(program)).blob()
})

/** Above this many UTF-16 units the reading is left to a worker, so that the page stays awake. */
const AT_ONCE = 200_000
/** Generous, for old PCs: the user can cancel sooner. */
const TIMEOUT_MS = 60_000

/**
 * Reads a source in: a file, or a long text, in a worker of its own, which cannot take the page down. Rejects
 * when `signal` aborts or the worker fails. `onOpened` is called once the file's text is extracted.
 */
export function readImport(
  source: ImportSource,
  signal: AbortSignal,
  onOpened?: () => void,
): Promise<ReadImport> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    if (source.kind === 'text' && source.text.length <= AT_ONCE) {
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
    worker.addEventListener('message', ({ data }: MessageEvent<ReadImport | 'opened'>) => {
      if (data === 'opened') return onOpened?.()
      end()
      resolve(data)
    })
    worker.addEventListener('error', ({ message }) => fail(new Error(message)))
    worker.postMessage(source, [])
  })
}
