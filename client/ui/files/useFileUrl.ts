import { useEffect, useState } from 'react'
import type { FileHash } from '#shared/plan/files/file.ts'
import type { PlanFiles } from '../../sync/files/planFiles.ts'
import { watchFileUrl } from './watchFileUrl.ts'

/** An object URL for a file: undefined while it loads, null while it is unavailable. */
export function useFileUrl(files: PlanFiles, hash: FileHash): string | null | undefined {
  const [loaded, setLoaded] = useState<{ hash: FileHash; url: string | null }>()
  useEffect(() => watchFileUrl(files, hash, (url) => setLoaded({ hash, url })), [files, hash])
  return loaded?.hash === hash ? loaded.url : undefined
}
