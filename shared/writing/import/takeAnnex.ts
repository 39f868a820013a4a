/**
 * Takes the annex that an export attached out of an imported document. It is known by its words alone, because Markdown
 * and pasted text carry no mark of their origin.
 */
import { cut } from '#shared/plan/blocks/marks.ts'
import { Plan } from '#shared/plan/plan.ts'
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { withoutLines } from '#shared/reading/inputs/collection.ts'
import type { ImportedCell } from '#shared/reading/inputs/docx/cell.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { TABLE } from '#shared/reading/reader/text.ts'
import { ANNEX_COLUMNS, type AnnexColumn } from '#shared/reading/render/annex.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { annexColumnOf, type RowCells, rowWords, unitIn } from '#shared/reading/table/rowWords.ts'
import { firstClause } from '#shared/reading/table/shortTitle.ts'
import { placeCells } from '#shared/text/placeCells.ts'

/** `words` are its sum, with its currency. */
export type ListedIncome = { title: string; words: string }

export type Annex = {
  lang: Plan['lang']
  /** The currency of the bare figures in `rows`. */
  unit: string
  rows: RowCells[]
  income: ListedIncome[]
  /** Whether the costs include the budgets of the goals and items. Null if the annex does not say. */
  includesEntries: boolean | null
}

/** The income that a row below the total lists, if it does. Its name stands in place of a number. */
export function incomeIn(
  { number = '', ...cells }: RowCells,
  unit: string,
  lang: Plan['lang'],
): ListedIncome | undefined {
  const title = /^[^：:]+[：:]\s*(.*)$/su.exec(number)?.[1] ?? ''
  if (cells.title || number !== PRINTED_WORDS[lang].income(title)) return undefined
  const { budget: words } = rowWords(cells, true, unit, lang)
  return words ? { title, words } : undefined
}

export const ANNEX_LABEL = /^(?:附\s?件\s?(\d{1,2})?|Annex)$/u
const NOTE = /^附\s?件\s?[:：]\s*/u
/** A title may be a sentence without its labelled fields or its owner's clause, so only its start is looked for. */
export const titleStart = (title = ''): string => bareWords(firstClause(title)).slice(0, 8)

/** 附件：任务分解表, or 2. 任务分解表 below the author's own attachments. */
export const isAnnexNote = (line: string, name: string): boolean =>
  line !== name && line.replace(NOTE, '').replace(/^\d{1,2}\s?[.．、]\s*/u, '') === name

/** The text of each place in a table. A merged cell stands in its first column, in each of its rows. */
export function wordsByPlace(table: readonly ImportedCell[][]): string[][] {
  const grid = table.map((): string[] => [])
  for (const { words, row, column, rows = 1 } of placeCells(table))
    for (const cells of grid.slice(row, row + rows)) cells[column] = words.trim()
  return grid.map((cells) => Array.from(cells.keys(), (column) => cells[column] ?? ''))
}

/** Null unless the header has the annex's columns. What a column was added for becomes a note. */
function readTable(table: readonly ImportedCell[][], lang: Plan['lang']): Annex | null {
  const [header = [], ...grid] = wordsByPlace(table)
  const columns = header.map((heading) => annexColumnOf(heading, lang))
  const isFull = ANNEX_COLUMNS.every((column) => column === 'target' || columns.includes(column))
  // A compact annex leaves out its empty columns.
  const isCompact = columns[0] === 'number' && columns[1] === 'title' && !columns.includes(undefined)
  if (!isFull && !isCompact) return null
  const { total, subtotal, costsInText, statedInText, costsWorking, included, separator } =
    PRINTED_WORDS[lang]
  const [includedStart = ''] = included('\0').split('\0')
  const sums = [total, subtotal, costsInText, statedInText]
  const unit = unitIn(header[columns.indexOf('budget')] ?? '')
  const income: ListedIncome[] = []
  let includesEntries: boolean | null = null
  const rows = grid.flatMap((cells): RowCells[] => {
    const row: Partial<Record<AnnexColumn, string>> = {}
    const added: string[] = []
    for (const [at, column] of columns.entries()) {
      const text = cells[at] ?? ''
      if (column !== undefined && !(column in row)) row[column] = text
      else if (text !== '') added.push(`${header[at]} ${text}`.trim())
    }
    const { number = '', ...own } = { ...row, notes: [...added, row.notes].filter(Boolean).join(separator) }
    const listed = incomeIn(row, unit, lang)
    if (listed) income.push(listed)
    // Words in place of a number are those of a cell that was merged across the row.
    const title = own.title || (/\p{L}/u.test(number) ? number : '')
    if (title === costsInText) includesEntries = false
    if (title === subtotal && own.notes.includes(includedStart)) includesEntries = true
    const isSum = listed !== undefined || sums.includes(title) || title.startsWith(costsWorking)
    return isSum || Object.values({ ...own, title }).join('') === '' ? [] : [{ ...own, title }]
  })
  return { lang, unit, rows, income, includesEntries }
}

/** The lines that name the annex above the signature, and the number that the author's only attachment was given. */
function noteOf(
  lines: readonly string[],
  name: string,
  number: string | undefined,
): { gone: number[]; numbered: number[] } {
  const line = lines.findLastIndex((text) => isAnnexNote(text, name))
  const firsts =
    number === '2'
      ? [lines.findLastIndex((text, at) => at < line && NOTE.test(text)), lines.lastIndexOf('附件1')]
      : []
  return { gone: line < 0 ? [] : [line], numbered: firsts.filter((at) => at >= 0) }
}

/** 附件：1. 经费表 and 附件1 lose their number once the second attachment is gone. */
function withoutNumbers(document: DocumentText, numbered: readonly number[]): DocumentText {
  const lines = document.text.split('\n')
  const marks = new Map(document.marks)
  for (const at of numbered) {
    const line = lines[at] ?? ''
    lines[at] = line.replace(/(?<=附\s?件\s?[:：]\s*)1\. |(?<=附件)1$/u, '')
    marks.set(
      at,
      cut({ words: line, marks: marks.get(at) ?? [] }, line.length - lines[at].length, line.length).marks,
    )
  }
  return { ...document, text: lines.join('\n'), marks }
}

/** Null for a document without our annex. Somebody's own table has other headings, or rows that its text lacks. */
export function takeAnnex(document: DocumentText): { document: DocumentText; annex: Annex } | null {
  const lines = document.text.split('\n').map((line) => line.trim())
  const above = (line: number): number => lines.findLastIndex((text, at) => at < line && text !== '')
  const places = lines.flatMap((text, line) => (text === TABLE ? line : []))
  for (const [index, table] of [...places.entries()].reverse()) {
    const title = above(table)
    const lang = Plan.shape.lang.options.find((one) => PRINTED_WORDS[one].name === lines[title])
    const label = lang && above(title)
    const head = label === undefined ? null : ANNEX_LABEL.exec(lines[label] ?? '')
    const annex = lang && head && readTable(document.tables[index] ?? [], lang)
    if (!annex || label === undefined) continue
    const tables = document.tables.toSpliced(index, 1)
    const words = bareWords(
      document.text +
        tables
          .flat(2)
          .map((cell) => cell.words)
          .join(''),
    )
    const found = annex.rows.filter((row) => words.includes(titleStart(row.title)))
    if (found.length * 2 < annex.rows.length) continue
    const note = noteOf(lines.slice(0, label), PRINTED_WORDS[annex.lang].name, head?.[1])
    const from = above(label) + 1
    const gone = [...note.gone, ...Array.from({ length: table + 1 - from }, (_, offset) => from + offset)]
    const passed = (document.passed ?? []).flatMap((line) =>
      gone.includes(line) ? [] : line - gone.filter((one) => one < line).length,
    )
    return {
      document: {
        ...document,
        ...withoutLines(withoutNumbers(document, note.numbered), gone),
        tables,
        passed,
      },
      annex,
    }
  }
  return null
}
