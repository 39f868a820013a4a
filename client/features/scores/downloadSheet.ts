import type { Progress } from '#shared/record/progress/rollUp.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { isOnline } from '../../lib/online.ts'
import { loadNow } from '../../lib/prefetch.ts'
import { isInAppBrowser, openDownload, saveAsFile } from '../../lib/saveAsFile.ts'

export async function downloadSheet(progress: Progress): Promise<void> {
  if (isInAppBrowser() && isOnline()) {
    const body = { format: 'docx', report: 'scores' } as const
    const { path } = await call(exportApi.createLink, { params: { plan: progress.baseline.current }, body })
    return openDownload(path)
  }
  const writer = await loadNow(() => import('#shared/documents/papers/scoreSheet.ts'))
  if (writer === null) throw new NetworkError()
  const file = await writer.writeScoreSheet(progress)
  if (file) saveAsFile(file.name, file.bytes, file.mediaType)
}
