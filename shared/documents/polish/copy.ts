/** The text that goes out for polishing. */
import type { Plan } from '#shared/plan/plan.ts'
import { at } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'
import type { Printed } from '../review/base.ts'
import type { PlanLines } from '../review/planLines.ts'
import { wordCellText } from '../review/wordBody.ts'

export const POLISH_INSTRUCTIONS: Record<Plan['lang'], string> = {
  'zh-Hans':
    '请润色下面的文字，使其条理清楚、符合公文习惯。可以调整结构，合并或拆分段落，重拟小标题。只能使用正文和事实清单里的事实，不要编造、改动或遗漏数字、日期、人名和荣誉。只回复改好的正文，不要附上事实清单。',
  'zh-Hant':
    '請潤飾下面的文字，使其條理清楚、符合公文習慣。可以調整結構，合併或拆分段落，重擬小標題。只能使用內文和事實清單裡的事實，不要編造、更動或遺漏數字、日期、人名和榮譽。只回覆改好的內文，不要附上事實清單。',
  en: 'Please polish the text below so that it reads clearly. You may restructure it, merge or split paragraphs and write new headings. Use only the facts in the text and the fact sheet: do not invent, change or drop figures, dates, names or honours. Reply with the revised text only, without the fact sheet.',
}
const SHEET: Record<Plan['lang'], string> = { 'zh-Hans': '事实清单', 'zh-Hant': '事實清單', en: 'Fact sheet' }
const ECHOED_SHEET = new RegExp(
  `^[#* 【]*(?:${Object.values(SHEET).join('|')})[】*：: ]*(?:\\s*^[-*•] .*)+`,
  'gmu',
)

export const withoutSheet = (pasted: string): string => pasted.replace(ECHOED_SHEET, '')

/** Lines `from` up to `to`. */
export type LineSpan = { from: number; to: number }
export type CopySection = LineSpan & { heading: string; level: number }

/** Null for a line that is no heading; 0 for the title. */
export function printedLevel({ body }: PlanLines, { index }: Printed): number | null {
  const node = body[index]
  return node?.type === NODES.heading ? Number(node.attrs['level'] ?? 1) : null
}

/** Each heading with all that is under it. */
export function copySectionsOf(lines: PlanLines): CopySection[] {
  const { printed } = lines
  const headings = printed.flatMap((line, from) => {
    const level = printedLevel(lines, line)
    return level ? { from, level } : []
  })
  return headings.map(({ from, level }, index) => ({
    from,
    to: headings.find((next, place) => place > index && next.level <= level)?.from ?? printed.length,
    heading: at(printed, from).text,
    level,
  }))
}

/** A table is written as in Markdown, because chat programs turn tabs into spaces. */
function writeLine({ text, rows }: Printed): string {
  if (!rows) return text
  const columns = Math.max(...rows.map(({ length }) => length))
  const row = (cells: string[]): string =>
    `| ${Array.from({ length: columns }, (_, index) => cells[index] ?? '').join(' | ')} |`
  return rows
    .map((cells) =>
      row(cells.map((cell) => wordCellText(cell).replaceAll('|', '\\|').replaceAll('\n', '<br>'))),
    )
    .toSpliced(1, 0, row(Array<string>(columns).fill('---')))
    .join('\n')
}

export const writeLines = (printed: readonly Printed[]): string =>
  printed.map((line) => writeLine(line) + (line.rows ? '\n' : '')).join('\n')

export function withInstruction(text: string, lang: Plan['lang'], sheet: readonly string[]): string {
  const facts = sheet.length > 0 ? [`【${SHEET[lang]}】`, ...sheet].join('\n- ') : []
  return [POLISH_INSTRUCTIONS[lang], text].concat(facts).join('\n\n')
}
