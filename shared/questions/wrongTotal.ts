/** Asks about a total that its parts do not add up to, and about the wrong result of a working: 20张×40元=900元. */
import type { Sum } from '#shared/plan/plan.ts'
import { areWordsRight, type QuotedPart, wordsDecision } from '#shared/plan/decisions/parts.ts'
import { wrongTotals } from '#shared/reading/budget/total.ts'
import { lineSums } from '#shared/reading/reader/sums.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { balanceEdit } from '#shared/writing/costs/balance.ts'
import { withValue } from '#shared/writing/costs/costWords.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { type QuestionAnswer, confirming, type QuestionOf, type ReadPlan } from './question.ts'
import { placeSums } from './sumPlaces.ts'

type WrongTotal = QuestionOf<'wrong-total'>
type Mismatch = Pick<WrongTotal, 'sum' | 'parts' | 'kept'>

/** Deciding that a sum counts says nothing about its arithmetic, so that has its own decision. */
const workingWords = (working: Sum): QuotedPart => ({ ...working, metric: 'working' })

/** Only a counted sum can make the total wrong. */
function wrongWorkings({ blocks, front }: ReadPlan, { rows, costs }: TaskTable): Mismatch[] {
  const counted = Map.groupBy(
    [...costs, ...rows.map(({ block, entry: { amount } }) => ({ block, amount }))],
    ({ block }) => block,
  )
  // A merge can leave a block twice.
  const worked = new Map(
    blocks.filter(({ cell, text }) => !cell && /[=＝]/u.test(text)).map((one) => [one.id, one]),
  )
  return withoutStruck([...worked.values()]).flatMap((block) =>
    lineSums(block).flatMap(({ sum, wrongResult }): Mismatch[] =>
      wrongResult &&
      counted.get(block.id)?.some(({ amount }) => amount?.value === sum.amount.value) &&
      !areWordsRight(workingWords(sum), front?.decisions)
        ? [{ ...wrongResult, kept: { decision: wordsDecision(workingWords(sum)) } }]
        : [],
    ),
  )
}

export function wrongTotalQuestions(text: ReadPlan, table: TaskTable): WrongTotal[] {
  const totals = wrongTotals(text.plan).flatMap((sum): Mismatch[] =>
    sum.parts
      ? [{ sum, parts: sum.parts, kept: { as: sum === text.plan.budget?.stated ? 'stated' : 'subtotal' } }]
      : [],
  )
  const all = new Map([...totals, ...wrongWorkings(text, table)].map((one) => [one.sum, one]))
  return placeSums([...all.keys()], text, table).flatMap((place): WrongTotal[] => {
    const mismatch = all.get(place.sum)
    return mismatch ? [{ kind: 'wrong-total', ...place, ...mismatch }] : []
  })
}

export function wrongTotalAnswers({ block, sum, parts, kept }: WrongTotal, read: ReadText): QuestionAnswer[] {
  const keep: QuestionAnswer =
    'decision' in kept
      ? { name: 'keepTotal', change: confirming(kept.decision) }
      : { name: 'keepTotal', operation: { type: 'sum', sum, as: kept.as } }
  const [from, to] = [sum.start, sum.start + sum.quote.length]
  // Struck words inside the figure leave no one range to replace.
  if (read.blocks.find(({ id }) => id === block)?.text.slice(from, to) !== sum.quote) return [keep]
  const text = (parts.valueMax === null && withValue(sum, parts.value)) || showAmount(parts, read.plan.lang)
  const edit = balanceEdit(read, sum) ?? { type: 'edit', block, from, to, text }
  return [{ name: 'correctTotal', change: { steps: [edit], decisions: {} } }, keep]
}
