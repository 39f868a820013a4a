/** The default themes. A row's place in the plan or the calendar decides its theme, never its words. */
import { monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { Section } from '#shared/plan/plan.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { ProgressRow } from '../progress/rows.ts'
import { themeFinder } from '../progress/themes.ts'
import { fullWidthEdits } from '#shared/text/punctuation.ts'
import type { Context } from './context.ts'
import { monthAt } from './period.ts'
import { asName, asSentence, sentencesOfText, withoutListNumber } from './text.ts'

/** A whole sentence of the plan. A stored outline may have ticked it, for the draft to quote. */
export type OfferedSentence = { text: string; isTicked: boolean }

export const OPENING = 'opening'

const PREFACE: ReadonlySet<Section['kind']> = new Set(['guiding', 'principles'])
const NO_THEME: ReadonlySet<Section['kind']> = new Set([...PREFACE, 'schedule', 'budget', 'closing'])
/** A heading that names a part of any plan, such as 主要工作及措施, rather than a field of work. */
const GENERIC =
  /^(?:主要|具体|重点|总体|\d{4}|[全本今明]?年度?|[上下]半年|[本上下新]学期|下一步|工会|工作|任务|措施|内容|目标|要[求点]|活动|思路|安排|计划|打算|保障|推进|实施|其[他它]|方面|如下|[及与和的、])+$|^(?:main |key |our )?(?:measures|goals|objectives|priorities|activities|actions|other)$/iu

function nameOf({ heading }: Section): string {
  const name = asName(withoutListNumber(heading))
  const units = name.split('')
  for (const { from, text } of fullWidthEdits(name)) units[from] = text
  return units.join('')
}

/** The outermost heading that names a field of work. */
function fieldIn(path: readonly Section[]): Section | undefined {
  const found = path.find(
    (one) => NO_THEME.has(one.kind) || (one.kind !== 'goals' && !GENERIC.test(toSimplified(nameOf(one)))),
  )
  return found && !NO_THEME.has(found.kind) ? found : undefined
}

const start = (date: string): number => monthAt(date) - ((monthOf(monthAt(date)) - 1) % 3)

/** The first month of the quarter in which it was done or planned; null if it has none or several. */
function quarterOf({ span, status, statusReport, occurrences }: ProgressRow): number | null {
  if (span === null) return null
  const done = status === 'done' && occurrences.length === 1 ? statusReport : null
  // A tick on postponed work has the new date.
  if (done && (!done.asPlanned || done.date > span.last)) return start(done.date)
  return start(span.first) === start(span.last) ? start(span.first) : null
}

/** Every theme's name by its id, in order, and the theme of a row. */
export function defaultThemes({ progress, words }: Context) {
  const { sections, span } = progress.baseline
  const pathOf = themeFinder(sections)
  const fields = new Set(sections.flatMap(({ block }) => fieldIn(pathOf(block).theme) ?? []))
  const byQuarter = !progress.rows.some(({ theme, goal }) => !goal && fieldIn(theme))
  const isOneYear = span.first.slice(0, 4) === span.last.slice(0, 4)
  const quarters = [...new Set(progress.rows.flatMap((row) => quarterOf(row) ?? []))].sort((a, b) => a - b)
  const quarterName = (month: number): string =>
    words.quarter(
      (monthOf(month) - 1) / 3,
      isOneYear && span.first.startsWith(`${yearOf(month)}`) ? null : yearOf(month),
    )
  const themeOf = (row: ProgressRow): string => {
    const field = fieldIn(row.theme)
    if (field) return field.block
    if (row.kind === 'goal') return 'goals'
    if (row.kind === 'measure') return 'work'
    if (row.kind === 'standing') return 'standing'
    if (row.kind === 'added') return 'other'
    if (!byQuarter) return 'schedule'
    const quarter = quarterOf(row)
    return quarter === null ? 'other' : `quarter-${quarter}`
  }
  const names = new Map<string, string>([
    ['work', words.theme.work],
    ...[...fields].map((field) => [field.block, nameOf(field)] as const),
    ['schedule', words.theme.schedule],
    ...quarters.map((month) => [`quarter-${month}`, quarterName(month)] as const),
    ['standing', words.theme.standing],
    ['goals', words.theme.goals],
    ['other', words.theme.other],
  ])
  return { names, themeOf }
}

/** By theme, the sentences of the paragraphs that are no row, so that nobody could report on them. */
export function offeredSentences(
  { progress, words }: Context,
  ticked: readonly string[],
): Map<string, OfferedSentence[]> {
  const { sections, prose, items } = progress.baseline
  const pathOf = themeFinder(sections)
  const tracked = new Set([...progress.rows, ...progress.hidden, ...items].map(({ block }) => block))
  const worked = new Set(
    progress.rows.flatMap(({ kind, section }) => (kind === 'measure' ? (section ?? []) : [])),
  )
  const offered = prose.flatMap(({ block, section, text }) => {
    const path = pathOf(section).theme
    const field = fieldIn(path)
    const isAside = !field && path.some(({ kind }) => NO_THEME.has(kind) && !PREFACE.has(kind))
    if (tracked.has(block) || isAside) return []
    // Elsewhere, a line without a stop is a label, a name or a date.
    const isPreface = path.some(({ kind }) => PREFACE.has(kind))
    const theme = field?.block ?? (section && worked.has(section) ? 'work' : OPENING)
    return sentencesOfText(withoutListNumber(text))
      .map(withoutListNumber)
      .filter((one) => one !== '' && (isPreface || /[。！？.]$/u.test(one)))
      .map((one) => ({
        theme,
        text: asSentence(one, words),
        isTicked: ticked.includes(shortHashOf(block + one)),
      }))
  })
  return Map.groupBy(offered, ({ theme }) => theme)
}
