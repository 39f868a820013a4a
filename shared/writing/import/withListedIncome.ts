/** Gives an imported text the income that its annex or task table lists. A file does not carry what a member said about a sum. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { bareWords } from '#shared/plan/compare/similarity.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { parseMoney } from '#shared/reading/reader/values.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { applyToText, type Text } from '../change/change.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { colonFor } from '../costs/costWords.ts'
import { type PlacedSum, sumsOfPlan } from '../costs/sums.ts'
import { newHeading } from '../entries/addEntry.ts'
import type { DecideSum } from '../operations.ts'
import { readText, write } from '../write.ts'
import { type ListedIncome, titleStart } from './takeAnnex.ts'

/** The sum of the text that each listed income was printed from. Those that the rules take for income are the likeliest. */
function sumsFor(text: ReadText, listed: readonly ListedIncome[]): (PlacedSum | undefined)[] {
  const free = new Set(sumsOfPlan(text))
  return listed.map(({ title, words }) => {
    const value = parseMoney(words)?.value
    const income = new Map(text.plan.income?.map(({ block, start, amount }) => [`${block} ${start}`, amount]))
    // A rate for a month is listed as what it comes to.
    const equal = [...free].filter(
      ({ sum }) => (income.get(`${sum.block} ${sum.start}`) ?? sum.amount).value === value,
    )
    const named = equal.filter(({ line }) =>
      bareWords(line.blocks.map((block) => block.text).join('')).includes(titleStart(title)),
    )
    const own =
      named.find(({ role }) => role === 'income') ?? named.find(({ sum }) => sum.title === title) ?? named[0]
    if (own) free.delete(own)
    return own
  })
}

/** `missing` are those that the text lacks. Then the text was edited, so any other income in it stays. */
export function withListedIncome(
  body: Text,
  listed: readonly ListedIncome[],
  newId: () => BlockId,
): { text: Text; missing: ListedIncome[] } {
  if (listed.length === 0) return { text: body, missing: [] }
  const text = readText(body)
  const found = sumsFor(text, listed)
  const missing = listed.filter((_, at) => found[at] === undefined)
  const isListed = new Set(found)
  const operations = sumsOfPlan(text).flatMap((one): DecideSum[] => {
    const decide = (as: DecideSum['as']): DecideSum[] => [{ type: 'sum', sum: one.sum, as }]
    if (one.role !== 'income') return isListed.has(one) ? decide('income') : []
    return isListed.has(one) || missing.length > 0 ? [] : decide('leftOut')
  })
  return { text: applyToText(text, write(text, operations, newId).change), missing }
}

/** The same for a text that was written from a task table, which gains a section for the income that its rows lack. */
export function withIncomeSection(
  body: Text,
  listed: readonly ListedIncome[],
  lang: Plan['lang'],
  newId: () => BlockId,
): Text {
  const { text, missing } = withListedIncome(body, listed, newId)
  if (missing.length === 0) return text
  const lines = missing.map(({ title, words }): Block => ({
    id: newId(),
    kind: 'paragraph',
    text: title === '' ? words : title + colonFor(title) + words,
    lead: null,
    tail: null,
    row: 'income',
  }))
  const blocks = [...text.blocks, newHeading(newId(), PRINTED_WORDS[lang].income('')), ...lines]
  return withListedIncome({ front: text.front, blocks }, listed, newId).text
}
