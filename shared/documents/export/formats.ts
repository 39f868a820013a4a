import { z } from 'zod'
import { FIELD_PLACEMENTS } from '#shared/plan/blocks/block.ts'
import { MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { tokenEdges } from '#shared/plan/compare/splitTokens.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'

/** Each format is named by its file extension. */
export const ExportFormat = z.enum(['docx', 'xlsx', 'csv', 'ics', 'md', 'html', 'json'])
export type ExportFormat = z.infer<typeof ExportFormat>

export const ReportFormat = ExportFormat.extract(['docx', 'xlsx', 'html'])
export type ReportFormat = z.infer<typeof ReportFormat>

export const MEDIA_TYPES: Record<ExportFormat, string> = {
  docx: 'application/vnd.openxmlformats-officedocument.wordprocessingml.document',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  csv: 'text/csv; charset=utf-8',
  ics: 'text/calendar; charset=utf-8',
  md: 'text/markdown; charset=utf-8',
  html: 'text/html; charset=utf-8',
  json: 'application/json; charset=utf-8',
}

export const ZIP_MEDIA_TYPE = 'application/zip'
export const BUNDLE_MEDIA_TYPE = 'application/jsonl'

export const MIN_YEAR = 1900
export const MAX_YEAR = 2199

const LetterheadLine = z.string().trim().max(MAX_LETTERHEAD_LENGTH).optional()

function isTimeZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== ''
  } catch {
    return false
  }
}

/** Parses JSON, query strings and command-line values alike. */
export const SHEET_GROUPINGS = ['month', 'owner', 'section', 'none'] as const satisfies (Grouping | 'none')[]
export type SheetGrouping = (typeof SHEET_GROUPINGS)[number]

export const ExportOptions = z.object({
  year: z.coerce
    .number()
    .int()
    .min(MIN_YEAR)
    .max(MAX_YEAR)
    .optional()
    .describe('Calendar: the year in which the plan starts.'),
  letterhead: LetterheadLine.describe(
    'Word: a red head (发文机关标志) instead of the plan’s own. An adopted plan keeps its own.',
  ),
  documentNumber: LetterheadLine.describe(
    'Word: a document number (发文字号) instead of the plan’s own. An adopted plan keeps its own.',
  ),
  fields: z
    .enum(FIELD_PLACEMENTS)
    .optional()
    .describe(
      'Word, HTML and Markdown: whether bracketed fields print in an attached task table or in their sentences. The default is the plan’s setting. A frozen plan refuses the one that it was not frozen with.',
    ),
  comments: z
    .union([z.boolean(), z.stringbool()])
    .optional()
    .describe('Word: whether to include the comments that are not internal.'),
  internalComments: z
    .union([z.boolean(), z.stringbool()])
    .optional()
    .describe('Word: whether to include the internal comments, if the caller may read them.'),
  timeZone: z
    .string()
    .max(64)
    .refine(isTimeZone, 'Expected an IANA time zone')
    .optional()
    .describe('Word: the IANA time zone of the comments’ times.'),
  locale: z
    .string()
    .regex(/^en-[A-Z]{2}$/u, 'Expected English with a region, such as en-US')
    .optional()
    .describe(
      'An English plan: the region of the dates that the file adds, and Word’s proofing language. en-GB by default.',
    ),
  report: z
    .enum(['consultation', 'scores', 'tasks'])
    .optional()
    .describe('Exports this report instead of the plan: `scores` as docx, the others as docx, xlsx or html.'),
  group: z
    .enum(SHEET_GROUPINGS)
    .optional()
    .describe(
      'The task table: how its rows are grouped. The default, `none`, keeps the order of the text and its annex.',
    ),
})
export type ExportOptions = z.infer<typeof ExportOptions>

export const DownloadRequest = ExportOptions.extend({ format: ExportFormat })
  .refine(
    ({ report, format }) =>
      report === undefined ||
      (report === 'scores' ? format === 'docx' : ReportFormat.safeParse(format).success),
    { path: ['report'], error: 'A report is docx, xlsx or html, and `scores` only docx' },
  )
  .refine(({ report, group }) => group === undefined || report === 'tasks', {
    path: ['group'],
    error: 'Only for the report `tasks`',
  })
export type DownloadRequest = z.infer<typeof DownloadRequest>
export const DownloadLink = z.object({ path: z.string(), expiresAt: z.number() })
export type DownloadLink = z.infer<typeof DownloadLink>

/** In Chinese characters, of which each is as long as two ASCII ones. A name thus stays under the usual 255 bytes. */
const MAX_NAME_LENGTH = 60

const lengthOf = (text: string): number => sum(Array.from(text, (char) => (char <= '~' ? 0.5 : 1)))

/** The start of a text that fits a length. It ends with a whole word or figure, unless the first one is too long. */
function cutAtWord(text: string, length: number): string {
  let start = ''
  for (const char of text) {
    if (lengthOf(start + char) > length) break
    start += char
  }
  if (start === text) return text
  const end = tokenEdges(text.slice(0, 2 * start.length)).findLast((edge) => edge <= start.length)
  return start.slice(0, end || undefined).replace(/[\s,;(，、；（—–-]+$/u, '')
}

/** A file name that is valid on Windows, macOS and Linux. A long title is cut; `suffix` is not. */
export function exportFileName(title: string | null, extension: string, suffix = ''): string {
  const safe = (title ?? '').replace(/[\p{Cc}\p{Cf}\p{Cs}\ufffe\uffff\s\\/:*?"<>|]+/gu, ' ')
  const name = cutAtWord(safe, MAX_NAME_LENGTH - lengthOf(suffix))
    .replace(/^[. ]+|[. ]+$/gu, '')
    .replace(/^(?=(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))/iu, '_')
  return `${name || 'plan'}${suffix}.${extension}`
}

/** Whether a file has budgets as numbers. The others give them in the text's own words. */
export const hasFigures = ({ format, report }: Pick<DownloadRequest, 'format' | 'report'>): boolean =>
  report === undefined ? format === 'xlsx' || format === 'csv' : report === 'tasks'
