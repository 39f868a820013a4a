import { exportFileName, MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { call } from '../../../../api/call.ts'
import { NetworkError } from '../../../../api/errors.ts'
import { loadNow } from '../../../../lib/prefetch.ts'
import { isInAppBrowser, openDownload, saveAsFile } from '../../../../lib/saveAsFile.ts'
import { isOnline } from '../../../../lib/online.ts'

export async function downloadExcel(progress: Progress): Promise<void> {
  const { current, title, lang } = progress.baseline
  if (isInAppBrowser() && isOnline()) {
    const { path } = await call(exportApi.createLink, { params: { plan: current }, body: { format: 'xlsx' } })
    return openDownload(path)
  }
  const writer = await loadNow(() => import('#shared/documents/export/xlsx.ts'))
  if (writer === null) throw new NetworkError()
  const name = exportFileName(`${title ?? ''} ${PROGRESS_WORDS[lang].sheet.work}`, 'xlsx')
  const bytes = await writer.writeTablesXlsx(progressTables(progress), progress.baseline.lang)
  saveAsFile(name, new Uint8Array(bytes), MEDIA_TYPES.xlsx)
}
