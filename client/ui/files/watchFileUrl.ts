import { FILE_MEDIA_TYPES, type FileContent, type FileHash } from '#shared/plan/files/file.ts'
import { backoff } from '../../lib/backoff.ts'
import type { PlanFiles } from '../../sync/files/planFiles.ts'

const MIN_RETRY_MS = 500
const MAX_RETRY_MS = 15_000

type ShownFile = FileContent & { hash: FileHash; url: string }
const shown = new Set<ShownFile>()

/** A file that the page is showing, for printing and copying, which cannot wait for one to load. */
export const shownFile = (hash: FileHash): ShownFile | undefined =>
  [...shown].find((file) => file.hash === hash)

/**
 * Reports an object URL for a file, or null while it is unavailable. Retries with backoff, because a colleague's
 * edit arrives before their upload ends. The returned function stops and frees the URL.
 */
export function watchFileUrl(
  files: PlanFiles,
  hash: FileHash,
  report: (url: string | null) => void,
): () => void {
  let loaded: ShownFile | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  let stopped = false
  const attempt = async (retry: number): Promise<void> => {
    const file = await files.load(hash)
    if (stopped) return
    if (file === null)
      timer = setTimeout(() => void attempt(retry + 1), backoff(retry, MIN_RETRY_MS, MAX_RETRY_MS))
    else {
      const url = URL.createObjectURL(new Blob([file.bytes], { type: FILE_MEDIA_TYPES[file.type] }))
      loaded = { ...file, hash, url }
      shown.add(loaded)
    }
    report(loaded?.url ?? null)
  }
  void attempt(0)
  return () => {
    stopped = true
    clearTimeout(timer)
    if (loaded !== null && shown.delete(loaded)) URL.revokeObjectURL(loaded.url)
  }
}
