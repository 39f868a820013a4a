/** Checks a text's 小计, 合计 and row numbers from its words alone, without the reader or the writer. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { View } from './view.ts'

type Line = { block: string | undefined; words: string; value: number }

const BUDGET_HEADING = /^(?:.、)?(?:经费预算|Budget)$/u
const valueIn = (words: string): number => Number(/\d[\d,.]*/u.exec(words)?.[0].replaceAll(',', '') ?? 0)

const tablesOf = (blocks: readonly Block[]): Block[][][] =>
  [...Map.groupBy(blocks, ({ cell }) => cell?.table)].flatMap(([table, cells]) =>
    table === undefined ? [] : [[...Map.groupBy(cells, ({ cell }) => cell?.row).values()]],
  )

function columnOf(
  [header = [], ...rows]: Block[][],
  heading: RegExp,
): { words: string; own: Block | undefined }[] {
  const column = header.find(({ text }) => heading.test(text))?.cell?.column
  return (column === undefined ? [] : rows).map((row) => ({
    words: row.map(({ text }) => text).join('|'),
    own: row.find(({ cell }) => cell?.column === column),
  }))
}

/** A sum with the words before it. The price in a working (2条×45元=90元) is no sum. */
const NAMED_SUM = /.*?([\d,.]+元(?![=×])|£[\d,.]+)/gu

function sumsIn({ id: block, text }: Block): Line[] {
  const sums = Array.from(text.matchAll(NAMED_SUM), ([words, own = '']) => ({
    block,
    words,
    // A working without its result stands for the product: 2条×45元.
    value: valueIn(own) * Number(/(\d+)\D×[\d,.]+元$/u.exec(words)?.[1] ?? 1),
  }))
  return sums.length > 1 ? sums : [{ block, words: text, value: sums[0]?.value ?? 0 }]
}

/** The lines of each table with a column of sums, and those of the budget section. */
function ledgersOf(blocks: readonly Block[]): Line[][] {
  const start = blocks.findIndex(({ text }) => BUDGET_HEADING.test(text))
  const end = blocks.findIndex(({ kind }, at) => at > start && kind === 'heading')
  const section = start < 0 ? [] : blocks.slice(start + 1, end < 0 ? undefined : end)
  return [
    section.filter(({ cell, text }) => !cell && !/总预算|total budget/iu.test(text)).flatMap(sumsIn),
    ...tablesOf(blocks).map((rows) =>
      columnOf(rows, /金额|预算|Budget/u).map(({ words, own }) => ({
        block: own?.id,
        words,
        value: valueIn(own?.text ?? ''),
      })),
    ),
  ]
}

/** A total may keep or leave out the lines that no longer count. Those in the `skipped` blocks are not checked. */
export function staleTotals(blocks: readonly Block[], view: View, skipped: readonly string[] = []): string[] {
  const uncounted = [...view.values()].flatMap(({ values: { kind, name = '' } }) =>
    kind === 'dropped' || kind === 'dismissed' ? name.split('+') : [],
  )
  return ledgersOf(blocks).flatMap((lines) =>
    lines.flatMap(({ block = '', words, value }, at) => {
      if (!/[小合总]计|Total/u.test(words) || skipped.includes(block)) return []
      const from = words.includes('小计')
        ? lines.slice(0, at).findLastIndex((one) => one.words.includes('小计'))
        : -1
      const parts = lines.slice(from + 1, at).filter((one) => !one.words.includes('小计'))
      const counted = parts.filter((one) => !uncounted.some((name) => one.words.includes(name)))
      const totals = [parts, counted].map((own) => Number(sum(own.map((one) => one.value)).toFixed(2)))
      return totals.includes(value) ? [] : `${words} should be ${totals[0]}`
    }),
  )
}

const numbersIn = (text: string, pattern: RegExp): number[] =>
  Array.from(text.matchAll(pattern), ([, number]) => Number(number))

/** Each number is 1 or follows the one before it. In a cell or a table, only the first is 1. */
export function wrongNumbers(blocks: readonly Block[]): string[] {
  const closed = [
    ...tablesOf(blocks).map((rows) =>
      columnOf(rows, /^(?:序号|No\.)$/u).flatMap(({ own }) => numbersIn(own?.text ?? '', /^(\d+)$/gu)),
    ),
    ...blocks.flatMap(({ cell, text }) => (cell ? [numbersIn(text, /(?:^|[\n；])(\d+)[.、](?!\d)/gu)] : [])),
  ]
  const typed = blocks.flatMap(({ cell, text }) => (cell ? [] : numbersIn(text, /^(\d+)[.、．](?!\d)/gu)))
  return [
    ...closed.filter((numbers) => numbers.some((number, at) => number !== at + 1)).map(String),
    ...typed.flatMap((number, at) =>
      number === 1 || number - 1 === typed[at - 1] ? [] : `${typed[at - 1] ?? 'nothing'},${number}`,
    ),
  ].map((numbers) => `numbered ${numbers}`)
}

export const budgetSections = (blocks: readonly Block[]): number =>
  blocks.filter(({ text, cell }) => !cell && BUDGET_HEADING.test(text)).length
