import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, extname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { BlockId } from '#shared/plan/ids.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { moneySummaryLines } from '#shared/reading/budget/incomeWords.ts'
import type { Unreadable as Reason } from '#shared/reading/inputs/decode.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { importLimit } from '#shared/reading/inputs/importLimit.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import type { ImportedSource } from '#shared/reading/inputs/textToBlocks.ts'
import {
  LEFT_OUT_NAMES,
  type OmittedText,
  plansToImport,
  type PlansToImport,
  readAsOnePlan,
} from '#shared/writing/import/withoutPreview.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import { targetInWords, timeInWords } from '#shared/reading/render/notes.ts'
import { errorMessage } from '../lib/errors.ts'
import { terminalLanguage, tr } from '../lib/locale.ts'
import { WHY_UNREADABLE } from '../lib/unreadable.ts'
import { randomId } from '../store/secrets.ts'
import { CliError, cliError } from './cliError.ts'

const unreadable = (file: string, why: Reason): CliError => new CliError(tr(...WHY_UNREADABLE[why](file)))

/** The bytes of a file. Throws CliError. */
function bytesOf(file: string): Uint8Array {
  try {
    const stat = statSync(file)
    if (!stat.isFile())
      throw cliError(`${file} 不是文件。请给出一份计划的文本文件。`, `${file} is not a file.`)
    if (stat.size > importLimit(file)) throw unreadable(file, 'too-large')
    return readFileSync(file)
  } catch (cause) {
    if (cause instanceof CliError) throw cause
    const missing = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT'
    throw new CliError(
      missing
        ? tr(`没有这个文件：${file}`, `No such file: ${file}`)
        : tr(`${file} 打不开。请检查权限。`, `Cannot open ${file}. Check its permissions.`),
    )
  }
}

export function reportOmission(file: string, { kind, text }: OmittedText): void {
  const [chinese, , english] = LEFT_OUT_NAMES[kind]
  const excerpt = text === '' ? '' : ` “${text.replace(/\p{Cc}/gu, '')}”`
  console.error(tr(`${file} 未导入：${chinese}${excerpt}`, `${file}: not imported: ${english}${excerpt}`))
}

async function readSource(file: string): Promise<ImportedSource> {
  const read = await readInput(bytesOf(file), file, TextDecoder)
  if (!read.ok) throw unreadable(read.at ? `${file} (${read.at})` : file, read.why)
  return read.document
}

/** A file's text and tables. Says on stderr what is left out. Throws CliError. */
export async function openFile(file: string): Promise<ImportedSource> {
  const source = await readSource(file)
  for (const omission of source.omitted ?? []) reportOmission(file, omission)
  return source
}

/** Reads a file as one plan. Throws CliError. */
export async function readFileAsPlan(file: string): Promise<PlanContent> {
  const { content, planCount, unused } = readAsOnePlan(await openFile(file))
  if (planCount > 1)
    console.error(
      tr(
        `${file} 里有 ${planCount} 份，这里按一份读出；用 gongni import 或在网页上导入可以分开。`,
        `${file} holds ${planCount} plans, read here as one. Import it, in the browser or with gongni import, to split them.`,
      ),
    )
  for (const omission of unused) reportOmission(file, omission)
  return content
}

/** The plans that an import makes of a file. Says on stderr what is left out. Throws CliError. */
export async function openPlans(file: string, keepsAll = false): Promise<PlansToImport> {
  const read = plansToImport(await readSource(file), () => BlockId.parse(randomId()), keepsAll)
  if (read === null) throw unreadable(file, 'empty')
  for (const omission of read.omitted) reportOmission(file, omission)
  return read
}

type Reading = { plan: Plan; questionCount: number }

async function readingOf(file: string, people: readonly string[]): Promise<Reading> {
  const { front, blocks } = withOwners(await readFileAsPlan(file), people)
  const plan = readPlan(front, blocks)
  return {
    plan: withSourceOffsets(plan, front, blocks),
    questionCount: openQuestions({ plan, blocks, front }).length,
  }
}

const monthsOf = ({ months, words }: MonthlyItem): string =>
  months.length === 0
    ? (words?.due ?? tr('未定', 'No month'))
    : tr(`${months.join('、')}月`, `Month ${months.join(', ')}`)

const wordsBeside = (goal: Goal): string[] =>
  [targetInWords(goal) ?? '', timeInWords(goal)].filter((words) => !goal.quote.includes(words))

function summaryOf(file: string, { plan, questionCount }: Reading): string {
  const [sections, goals, monthly] = [plan.sections.length, plan.goals.length, plan.monthly.length]
  const lang = terminalLanguage(process.env, process.platform) === 'en' ? 'en' : 'zh-Hans'
  return [
    tr(`${file}：${plan.title ?? '（没有标题）'}`, `${file}: ${plan.title ?? '(untitled)'}`),
    tr(
      `识别到 ${sections} 节、${goals} 个目标、${monthly} 项月度工作，${questionCount} 处待确认`,
      `Sections: ${sections}, goals: ${goals}, monthly items: ${monthly}, to confirm: ${questionCount}`,
    ),
    ...plan.sections.map((section) => `${'  '.repeat(section.level)}${section.heading}`),
    ...plan.goals.map((goal) => `  ${[tr('目标', 'Goal'), goal.quote, ...wordsBeside(goal)].join('  ')}`),
    ...plan.monthly.map(
      (item) =>
        `  ${monthsOf(item)}${item.recurrence === null ? '' : ` ${item.recurrence.text}`}  ${item.task}`,
    ),
    ...moneySummaryLines(plan, lang),
  ].join('\n')
}

/**
 * `read FILE... [--people NAMES] [--json] [--out DIR]`. Several files with --json give one JSON array. Returns the exit
 * code: 1 when a file could not be read (the others are read all the same), 2 for wrong words.
 */
export async function read(args: readonly string[]): Promise<number> {
  let parsed
  try {
    parsed = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        json: { type: 'boolean', default: false },
        out: { type: 'string' },
        people: { type: 'string', default: '' },
      },
    })
  } catch (cause) {
    console.error(errorMessage(cause))
    return 2
  }
  const { positionals: files, values } = parsed
  if (files.length === 0) {
    console.error(
      tr(
        '请给出要读的文件：gongni read FILE... [--people NAMES] [--json] [--out DIR]',
        'Name the files to read: gongni read FILE... [--people NAMES] [--json] [--out DIR]',
      ),
    )
    return 2
  }
  const plans: (Reading & { file: string })[] = []
  const people = values.people.split(/[,，、]/u).flatMap((name) => name.trim() || [])
  let code = 0
  for (const file of files) {
    try {
      plans.push({ file, ...(await readingOf(file, people)) })
    } catch (cause) {
      if (!(cause instanceof CliError)) throw cause
      console.error(cause.message)
      code = 1
    }
  }
  if (values.out !== undefined) {
    mkdirSync(values.out, { recursive: true })
    for (const { file, plan } of plans) {
      writeFileSync(
        join(values.out, `${basename(file, extname(file))}.json`),
        `${JSON.stringify(plan, null, 2)}\n`,
      )
    }
  }
  if (values.json) {
    const all = plans.map(({ plan }) => plan)
    if (all.length > 0) console.log(JSON.stringify(files.length === 1 ? all[0] : all, null, 2))
  } else if (values.out === undefined)
    console.log(plans.map((reading) => summaryOf(reading.file, reading)).join('\n\n'))
  return code
}
