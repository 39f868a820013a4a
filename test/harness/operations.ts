/** The writer's operations on a text, without an editor. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import type { DecideRows } from '#shared/reading/reader/lines.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { CostRef, EntryRef, Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { testId } from './ids.ts'

/** Of plain text or Markdown, which can have a table. Without `decide`, its lines are those of an older draft. */
export const textOf = (source: string, decide?: DecideRows): ReadText =>
  readText(blocksOfText(documentOf(source), testId, decide))

/** A table in Markdown, from rows whose cells have bars between them. */
export const tableOf = (header: string, ...rows: string[]): string =>
  ['', ...[header, header.replace(/[^|]+/gu, '---'), ...rows].map((row) => `|${row}|`), ''].join('\n')

/** A plan for 2027 with this body. Bullets make a real list. A ¶ is a line break in a cell, and a cell with ^ is merged with the one above it. */
export function planOf(body: string, decide?: DecideRows): ReadText {
  const title = /\p{Script=Han}/u.test(body) ? '2027年工会工作计划' : 'Work plan 2027'
  const { front, blocks } = textOf(`# ${title}\n${body}`, decide)
  const merged = blocks.flatMap((block, at): Block | Block[] => {
    const { cell, text } = block
    if (text.startsWith('• ')) {
      const index = at - 1 - blocks.findLastIndex((one, before) => before < at && !one.text.startsWith('• '))
      return {
        id: block.id,
        kind: 'listItem',
        text: text.slice(2),
        list: { ordered: false, depth: 0, index },
      }
    }
    const below = blocks.slice(at + 1).filter((one) => cell && one.cell?.column === cell.column)
    const rows = 1 + [...below, block].findIndex((one) => one.text !== '^')
    const own = cell && rows > 1 && { cell: { ...cell, rows } }
    return text === '^' ? [] : { ...block, ...own, text: text.replaceAll('¶', '\n') }
  })
  return readText({ front, blocks: merged })
}

export const rowsIn = ({ plan, text }: ReadText): TaskRow[] => taskTableOf(plan, text.blocks).rows

export function entryWith(text: ReadText, words: string, kind?: EntryRef['kind']): EntryRef {
  // A goal's words may be among those of an item.
  const row = rowsIn(text).findLast(
    (one) => one.entry.quote.includes(words) && one.kind === (kind ?? one.kind),
  )
  if (row === undefined) throw new Error(`no entry has ${words}`)
  return { block: row.block, kind: row.kind, index: row.index }
}

export const costsIn = ({ plan: { costs = [] } }: ReadText): (CostRef & Sum)[] =>
  [...Map.groupBy(costs, ({ block }) => block).values()].flatMap((own) =>
    own.map((sum, index) => ({ ...sum, kind: 'cost' as const, index })),
  )

export function costWith(text: ReadText, words: string): CostRef {
  const cost = costsIn(text).find(({ title }) => title.includes(words))
  if (cost === undefined) throw new Error(`no cost has ${words}`)
  return { block: cost.block, kind: cost.kind, index: cost.index }
}

/** The text after the operations, read from scratch. Throws if one is refused. */
export function written(text: ReadText, ...operations: Operation[]): ReadText {
  const { change, refused } = write(text, operations, testId)
  if (refused.size > 0) throw new Error(`refused: ${JSON.stringify([...refused])}`)
  return readText(applyToText(text, change))
}

/** The lines below the title as the page shows them, and a table's rows as cells between bars. */
export function linesIn({ front, blocks }: ReadText): string[] {
  const labels = blockLabels(front, blocks)
  const lines: string[] = []
  for (const [at, { text, cell, level }] of blocks.entries()) {
    const { monthHeading = '', number = '' } = labels[at] ?? {}
    if (monthHeading !== '') lines.push(monthHeading.trim())
    if (cell && cell.row === blocks[at - 1]?.cell?.row) lines.push(`${lines.pop()}|${text}`)
    else if (level !== 0) lines.push(number + text)
  }
  return lines
}
