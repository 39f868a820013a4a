import { encodeUtf8 } from 'lib0/string'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { REPORT_WIDTHS, reportPaper } from '../papers/report.ts'
import type { ConsultationReport } from './discussion.ts'
import type { DocxOptions } from './docx/writeDocx.ts'
import type { ReportFormat } from './formats.ts'
import { writeHtml } from './html.ts'

export async function writeConsultationReport(
  report: ConsultationReport,
  plan: RenderedDocument,
  format: ReportFormat,
  options: Pick<DocxOptions, 'footer' | 'locale'> = {},
): Promise<Uint8Array> {
  if (format === 'xlsx')
    return (await import('./xlsx.ts')).writeTablesXlsx([{ ...report, widths: REPORT_WIDTHS }], plan.lang)
  const { blocks, landscape } = reportPaper(report)
  const document = { version: plan.version, lang: plan.lang, title: report.title, blocks }
  if (format === 'html') return encodeUtf8(writeHtml(document).text)
  return (await import('./docx/writeDocx.ts')).writeDocx(document, { ...options, landscape })
}
