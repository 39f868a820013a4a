/** 评分表 as a Word file of its own, to sign and hand in. */
import { RENDER_VERSION } from '#shared/reading/render/tree.ts'
import type { Progress } from '../progress/rollUp.ts'
import { SCORE_WORDS } from '../progress/scores/words.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import { writeDocx } from '#shared/documents/export/docx/writeDocx.ts'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import { exportFileName, MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import { scoreTable } from './scoreTable.ts'
import { sheetPaper } from '../binder/results.ts'
import { flush, POINTS } from '#shared/documents/papers/blocks.ts'
import { PEN_BLANK } from '#shared/documents/papers/words.ts'

/** Null if the plan has no criteria. */
export async function writeScoreSheet(progress: Progress): Promise<ExportedFile | null> {
  const table = scoreTable(progress)
  if (table.rows.length === 0) return null
  const { lang } = progress.baseline
  const title = `${table.title} ${progress.baseline.title ?? ''}`
  const signatures = SCORE_WORDS[lang].signatures.map((name) => name + PROGRESS_WORDS[lang].colon + PEN_BLANK)
  const blocks = [
    ...sheetPaper(table).blocks,
    flush(signatures.join('　'), { points: POINTS.small, before: 1 }),
  ]
  const bytes = await writeDocx({ version: RENDER_VERSION, lang, title, blocks }, { landscape: true })
  return {
    name: exportFileName(title, 'docx'),
    mediaType: MEDIA_TYPES.docx,
    bytes: new Uint8Array(bytes),
    losses: [],
  }
}
