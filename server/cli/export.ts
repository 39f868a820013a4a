import { existsSync, realpathSync } from 'node:fs'
import {
  DownloadRequest,
  ExportFormat,
  MAX_YEAR,
  MIN_YEAR,
  ReportFormat,
  SHEET_GROUPINGS,
} from '#shared/documents/export/formats.ts'
import { LOSS_MESSAGES } from '#shared/documents/export/losses.ts'
import { FIELD_PLACEMENTS } from '#shared/plan/blocks/block.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { runExportJob, type StoredPlan } from '../features/export/exportJob.ts'
import { loadForExport } from '../features/export/loadPlan.ts'
import { planOfFile } from '../features/export/planOfFile.ts'
import { OPERATOR_VIEWER } from '../features/export/viewer.ts'
import type { Config } from '../lib/config.ts'
import { tr } from '../lib/locale.ts'
import { command, withPlan, CliError, cliError } from './command.ts'
import { writeOutput } from './output.ts'
import { readFileAsPlan } from './read.ts'

const OPTIONS = {
  to: { type: 'string' },
  out: { type: 'string', short: 'o' },
  year: { type: 'string' },
  report: { type: 'string' },
  group: { type: 'string' },
  fields: { type: 'string' },
  comments: { type: 'boolean' },
  'internal-comments': { type: 'boolean' },
  letterhead: { type: 'string' },
  'document-number': { type: 'string' },
} as const

function invalidOption(field: PropertyKey | undefined): string {
  const formats = ExportFormat.options.join('|')
  if (field === 'format') return tr(`请指定格式：--to ${formats}`, `Choose a format: --to ${formats}`)
  const [reportFormats, groupings] = [ReportFormat.options.join('|'), SHEET_GROUPINGS.join('|')]
  if (field === 'report')
    return tr(
      `任务分解表的写法：--report tasks --to ${reportFormats}`,
      `For the task table, use --report tasks --to ${reportFormats}`,
    )
  if (field === 'group')
    return tr(
      `分组的写法：--report tasks --group ${groupings}`,
      `To group the task table, use --report tasks --group ${groupings}`,
    )
  if (field === 'fields')
    return tr(
      `--fields 应是 ${FIELD_PLACEMENTS.join(' 或 ')}。`,
      `--fields must be ${FIELD_PLACEMENTS.join(' or ')}.`,
    )
  if (field === 'year')
    return tr(
      `--year 应是 ${MIN_YEAR} 到 ${MAX_YEAR} 的年份。`,
      `--year must be from ${MIN_YEAR} to ${MAX_YEAR}.`,
    )
  return tr(
    `红头和文号各不能超过 ${MAX_LETTERHEAD_LENGTH} 个字。`,
    `--letterhead and --document-number take at most ${MAX_LETTERHEAD_LENGTH} characters.`,
  )
}

const fromStore = (config: Config, id: PlanId, request: DownloadRequest): Promise<StoredPlan> =>
  withPlan(config, [id], async (store) => {
    // Plugins are slow to load, and add only to a workbook.
    const plugins = request.format === 'xlsx' ? (await import('../plugins/index.ts')).PLUGINS : []
    return loadForExport({ store, plugins }, id, OPERATOR_VIEWER, request)
  })

/** `export PLAN|FILE --to FORMAT`: prints the path written, and on stderr what the format omits. */
export const exportCommand = command(OPTIONS, async ({ config, values, positionals }) => {
  const [source] = positionals
  if (source === undefined || positionals.length > 1)
    throw cliError('请给出一份计划的 ID 或一个文件。', 'Name one plan ID or one file.', 2)
  const request = DownloadRequest.safeParse({
    ...values,
    format: values.to,
    internalComments: values['internal-comments'],
    documentNumber: values['document-number'],
  })
  if (!request.success) throw new CliError(invalidOption(request.error.issues[0]?.path[0]), 2)
  // The other reports need a plan's record, which a file does not have.
  if ((request.data.report ?? 'tasks') !== 'tasks') throw new CliError(invalidOption('report'), 2)
  const { out } = values
  const isFile = existsSync(source)
  if (isFile && out !== undefined && existsSync(out) && realpathSync(out) === realpathSync(source))
    throw cliError('输出文件不能是原文件。', 'The output file must not be the input file.', 2)

  const id = PlanId.safeParse(source)
  const plan =
    id.success && !isFile
      ? await fromStore(config, id.data, request.data)
      : planOfFile(source, await readFileAsPlan(source))
  const file = await runExportJob({ plan, request: request.data, now: Date.now() })
  if (file === 'too-many-rows')
    throw cliError(
      `Word 和 Excel 文件最多 ${MAX_EXPORT_ROWS} 行。请改用 csv 或 html。`,
      `A Word or Excel file takes at most ${MAX_EXPORT_ROWS} rows. Use csv or html.`,
    )
  if (file === 'year-required')
    throw cliError(
      '看不出计划的起止时间。请用 --year 指定它开始的年份。',
      'The plan’s period is not clear. Give the year it starts with --year.',
      2,
    )
  if (file === 'frozen-fields')
    throw cliError(
      '已定稿的计划只能按定稿时的样子导出。请去掉 --fields。',
      'A frozen plan prints only as it was frozen. Leave out --fields.',
      2,
    )
  writeOutput(out, file.name, file.bytes)
  for (const loss of file.losses) console.error(tr(LOSS_MESSAGES['zh-Hans'][loss], LOSS_MESSAGES.en[loss]))
  return 0
})
