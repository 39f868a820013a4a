/** The year's rows of 文件: the progress workbook and the score sheet. */
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import { exportFileName, MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { NetworkError } from '../../api/errors.ts'
import { messages, messagesNow } from '../../i18n/messages.ts'
import { loadNow } from '../../lib/prefetch.ts'
import type { PluginFile } from '../types.ts'
import { loadYear } from './progress/loadProgress.ts'

const fileWords = messages({
  'zh-Hans': {
    progress: 'Excel，各项工作和目标的进展，以及填报记录。需单独下载',
    scores: 'Word，含分数、扣分原因和签名栏。需单独下载',
  },
  en: {
    progress: 'Excel, with the status of each task and goal, and the reports. Download it separately',
    scores: 'Word, with scores, reasons and lines for signatures. Download it separately',
  },
})

async function writeProgress(user: UserId, plan: PlanId): Promise<ExportedFile> {
  const writer = await loadNow(() => import('#shared/documents/export/xlsx.ts'))
  const year = await loadYear(user, plan)
  if (writer === null || year === null) throw new NetworkError()
  const { title, lang } = year.progress.baseline
  return {
    name: exportFileName(`${title ?? ''} ${PROGRESS_WORDS[lang].sheet.work}`, 'xlsx'),
    mediaType: MEDIA_TYPES.xlsx,
    bytes: new Uint8Array(await writer.writeTablesXlsx(progressTables(year.progress), lang)),
    losses: [],
  }
}

async function writeScores(user: UserId, plan: PlanId): Promise<ExportedFile> {
  const writer = await loadNow(() => import('#shared/plugins/year/export/scoreSheet.ts'))
  const year = await loadYear(user, plan)
  if (writer === null || year === null) throw new NetworkError()
  const file = await writer.writeScoreSheet(year.progress)
  if (file === null) throw new Error('the score sheet has no rows any more')
  return file
}

/** Each file reads the year again when it is written, because a colleague may have reported since. */
export async function yearFiles(user: UserId, plan: PlanId): Promise<PluginFile[]> {
  const { sheet } = messagesNow(PROGRESS_WORDS)
  const hints = messagesNow(fileWords)
  const progress: PluginFile = {
    id: 'progress',
    name: sheet.work,
    hint: hints.progress,
    request: { format: 'xlsx' },
    write: () => writeProgress(user, plan),
  }
  const scores: PluginFile = {
    id: 'scores',
    name: sheet.scores,
    hint: hints.scores,
    request: { format: 'docx', report: 'scores' },
    write: () => writeScores(user, plan),
  }
  return (await loadYear(user, plan))?.progress.scores?.rows.length ? [progress, scores] : [progress]
}
