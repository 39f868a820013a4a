/** Recognises the separate task table that Gongni exports, which comes without its plan's text. */
import { ENDS_IN_DRAFT_MARK } from '#shared/plan/files/draftMark.ts'
import { Plan } from '#shared/plan/plan.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { TABLE } from '#shared/reading/reader/text.ts'
import { ANNEX_COLUMNS, type AnnexColumn } from '#shared/reading/render/annex.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { annexColumnOf, type RowCells, unitIn } from '#shared/reading/table/rowWords.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import type { RowRef } from '../operations.ts'
import { incomeIn, type ListedIncome, wordsByPlace } from './takeAnnex.ts'

type Lang = Plan['lang']

/** `unit` is the currency of its bare figure. */
export type SheetLine = { cells: RowCells; unit: string }
export type SheetEntry = SheetLine & { kind: RowRef['kind'] }

export type ImportedTaskSheet = {
  lang: Lang
  title: string
  entries: SheetEntry[]
  income: ListedIncome[]
  /** The plan's total budget. */
  stated: SheetLine | undefined
  /** Whether the costs include the budgets of the goals and items. Null if that was undecided. */
  includesEntries: boolean | null
  /** The lines around the table, which speak of a text that is not there. */
  notes: string[]
}

/** A title of two lines, and the note of its adoption. */
const MAX_LINES_ABOVE = 4

/** 合计（12项）, with any count: she may have added rows. */
function isCounted({ cells }: SheetLine, name: string, lang: Lang): boolean {
  const [label = '', count] = [cells.number, /\d+/u.exec(cells.number ?? '')?.[0]]
  return label === PRINTED_WORDS[lang].aside(name, TABLE_WORDS[lang].count(Number(count)))
}

/** A group's heading or a total has its name in place of a number, and no title. */
const isSumLine = ({ cells }: SheetLine): boolean => !cells.title && !/^\d+$/u.test(cells.number ?? '')

/** Null unless the header has the table's columns. What a column was added for becomes a note. */
function linesOf([header = [], ...grid]: string[][], lang: Lang): SheetLine[] | null {
  const columns = header.map((heading) => annexColumnOf(heading, lang))
  if (!ANNEX_COLUMNS.every((column) => column === 'target' || columns.includes(column))) return null
  const budget = columns.indexOf('budget')
  const unit = unitIn(header[budget] ?? '')
  // With several currencies, the next column has each row's.
  const currency = unit === '' && columns[budget + 1] === undefined ? budget + 1 : -1
  return grid.map((texts) => {
    const cells: Partial<Record<AnnexColumn, string>> = {}
    const added: string[] = []
    for (const [at, column] of columns.entries()) {
      const text = texts[at] ?? ''
      if (column !== undefined && !(column in cells)) cells[column] = text
      else if (text !== '' && at !== currency) added.push(`${header[at]} ${text}`.trim())
    }
    cells.notes = [...added, cells.notes].filter(Boolean).join(PRINTED_WORDS[lang].separator)
    return { cells, unit: texts[currency] ?? unit }
  })
}

/** A goal without a target is known by its group, or by standing undated among the goals that open the table. */
function entriesOf(lines: readonly SheetLine[], lang: Lang): SheetEntry[] {
  const { goals, costs } = TABLE_WORDS[lang]
  const firstTask = lines.findIndex(({ cells }) => cells.time && !cells.target)
  const lastOpeningGoal = lines.findLastIndex(
    ({ cells }, at) => cells.target && (firstTask < 0 || at < firstTask),
  )
  let group: SheetEntry['kind'] | undefined
  return lines.flatMap((line, at): SheetEntry[] => {
    const { number, target } = line.cells
    if (!isSumLine(line))
      return [{ ...line, kind: group ?? (target || at < lastOpeningGoal ? 'goal' : 'monthlyItem') }]
    // A line without a name is the same sum in another currency.
    if (number)
      group = isCounted(line, costs, lang) ? 'cost' : isCounted(line, goals, lang) ? 'goal' : undefined
    return []
  })
}

/** Null for any other document. Somebody's own table has other headings, or does not count its rows in its total. */
export function takeTaskSheet({ text, tables }: DocumentText): ImportedTaskSheet | null {
  const [table, second] = tables
  if (table === undefined || second !== undefined) return null
  const texts = text.split('\n').flatMap((line) => line.trim() || [])
  const place = texts.indexOf(TABLE)
  if (place > MAX_LINES_ABOVE) return null
  const above = texts.slice(0, place).map((line) => line.replace(ENDS_IN_DRAFT_MARK, '').trim())
  for (const lang of Plan.shape.lang.options) {
    const { name, total, pending } = PRINTED_WORDS[lang]
    const named = above.findIndex((line) => line.includes(name))
    const lines = named < 0 ? null : linesOf(wordsByPlace(table), lang)
    const end = lines?.findIndex((line) => isSumLine(line) && isCounted(line, total, lang)) ?? -1
    if (lines === null || end < 0) continue
    const heading = above.slice(0, named + 1).join('')
    const isSubtracted = lines
      .slice(0, end)
      .some((line) => isSumLine(line) && /^[-−]/u.test(line.cells.budget ?? ''))
    const closing = lines
      .slice(end + 1)
      .map((line) => ({ line, income: incomeIn(line.cells, line.unit, lang) }))
    return {
      lang,
      title: heading.slice(0, heading.lastIndexOf(name)).replace(/:\s*$/u, ''),
      entries: entriesOf(lines, lang),
      income: closing.flatMap(({ income }) => income ?? []),
      stated: closing.find(({ line, income }) => !income && isSumLine(line) && line.cells.number)?.line,
      includesEntries: lines[end]?.cells.budget === pending ? null : isSubtracted,
      notes: [...above.slice(named + 1), ...texts.slice(place + 1)].filter(Boolean),
    }
  }
  return null
}
