import { existsSync } from 'node:fs'
import { BlockId, PlanId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { checkDoc, checkReport, type ReportEntry } from '#shared/questions/report.ts'
import { loadPlanFacts } from '../features/plans/findings.ts'
import type { Config } from '../lib/config.ts'
import { terminalLanguage, tr } from '../lib/locale.ts'
import { docOfLog } from '../store/text/apply.ts'
import { updatesOf } from '../store/text/textStore.ts'
import { cliError, command, withPlan } from './command.ts'
import { openFile, reportOmission } from './read.ts'

/** Far more than any plan has. A file within the size limit can hold millions of lines. */
const MAX_LINES = 50_000
const MAX_CHARACTERS = 1_000_000

/** Each plan of a collection is checked by itself, as an import would split it. */
async function checkFile(file: string, lang: Plan['lang']): Promise<ReportEntry[]> {
  const document = await openFile(file)
  const { text } = document
  if (text.length > MAX_CHARACTERS || text.split('\n', MAX_LINES + 1).length > MAX_LINES)
    throw cliError(
      `${file} 太长（超过 100 万字或 5 万行）。请分成几份再检查。`,
      `${file} is too long (over 1,000,000 characters or 50,000 lines). Split it and check each part.`,
    )
  let made = 0
  const makeId = (): BlockId => BlockId.parse(`b${(made += 1)}`)
  const { parts, omitted } = readParts(document, makeId, false)
  for (const omission of omitted) if (omission.kind === 'annex') reportOmission(file, omission)
  return parts.flatMap((part, index) => {
    const isPreface =
      parts.length > 1 && index === 0 && part.plan.sections.length + part.plan.monthly.length === 0
    return checkReport(part, lang).filter(
      ({ kind }) => !isPreface || (kind !== 'no-title' && kind !== 'no-period'),
    )
  })
}

const checkStored = (config: Config, id: PlanId, lang: Plan['lang']): Promise<ReportEntry[]> =>
  withPlan(config, [id], async (store, stored) => {
    const doc = docOfLog(id, updatesOf(await store.texts.stored(id)))
    return checkDoc(doc, await loadPlanFacts(store, stored), lang)
  })

const MAX_QUOTE = 80

/** A plan's text must not drive the terminal. */
const oneLine = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ')

function listing(entries: readonly ReportEntry[]): string {
  const lines = entries.map(({ message, quote }) => {
    const characters = Array.from(oneLine(quote))
    return `${oneLine(message)}\n    ${characters.slice(0, MAX_QUOTE).join('')}${characters.length > MAX_QUOTE ? '…' : ''}`
  })
  const { length } = entries
  const total =
    length === 0
      ? tr('没有发现问题。', 'Nothing found.')
      : tr(`共 ${length} 处建议核对。`, `To check: ${length}.`)
  return [...lines, total].join('\n')
}

/** `check PLAN|FILE [--json]`: exits with 0 whenever the plan could be read, whatever was found. */
export const checkCommand = command(
  { json: { type: 'boolean' } },
  async ({ config, values, positionals }) => {
    const [source] = positionals
    if (source === undefined || positionals.length > 1)
      throw cliError('请给出一份计划的 ID 或一个文件。', 'Name one plan ID or one file.', 2)
    const lang = terminalLanguage(process.env, process.platform) === 'en' ? 'en' : 'zh-Hans'
    const id = PlanId.safeParse(source)
    const entries = await (id.success && !existsSync(source)
      ? checkStored(config, id.data, lang)
      : checkFile(source, lang))
    console.log(values.json ? JSON.stringify(entries, null, 2) : listing(entries))
    return 0
  },
)
