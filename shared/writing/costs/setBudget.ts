/** Sets or clears the total budget that the plan states. */
import type { Plan } from '#shared/plan/plan.ts'
import { sentencesIn } from '#shared/reading/reader/text.ts'
import type { OperationRefusal } from '../operations.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { addToBudgetSection, removeEmptySection } from './budgetSection.ts'
import { amountWords, replacing, wordsOfCost } from './costWords.ts'
import { deleteSum } from './editCost.ts'
import { isTotalOfLines, type PlacedSum, sumsOfPlan } from './sums.ts'
import { isListed } from './totals.ts'

const SENTENCES: Record<Plan['lang'], readonly [before: string, after: string]> = {
  'zh-Hans': ['本计划总预算为', '。'],
  'zh-Hant': ['本計劃總預算為', '。'],
  en: ['The total budget is ', '.'],
}

/** A sum without the words of its bound: the 2万元 of 控制在2万元以内. */
const PLAIN_SUM = /\p{Sc}? ?\d[\d,]*(?:\.\d+)?(?: ?[万萬千]?元|[万萬]|[km]\b)?/u

/** Whether the stated budget is the 合计 of the plan's costs, which follows them. */
const isCostsTotal = ({ first }: WorkingCopy, stated: PlacedSum): boolean =>
  isTotalOfLines(stated) &&
  sumsOfPlan(first).some((one) => isListed(one) && one.line.scope === stated.line.scope)

function clearBudget(copy: WorkingCopy, stated: PlacedSum): void {
  const { words, line } = stated
  const own = wordsOfCost(copy.first, stated)
  const text = copy.first.blocks.find(({ id }) => id === words.block)?.text ?? ''
  // A sentence that says anything else stays.
  const isBare = !line.isRow && !/[，,；;](?!\d)/u.test(text.slice(own.start, own.end))
  const isSentence = sentencesIn(text).some(({ start, end }) => start <= own.start && end - own.end <= 2)
  if (isCostsTotal(copy, stated)) copy.decideSum(words, 'subtotal')
  else if (!isBare || !isSentence || line.blocks[0]?.kind === 'heading') copy.decideSum(words, 'leftOut')
  else {
    const at = copy.indexOf(words.block)
    deleteSum(copy, stated)
    if (copy.block(words.block) === undefined) removeEmptySection(copy, at)
  }
  // The rules would take one of these for the budget instead.
  for (const other of sumsOfPlan(copy.first))
    if (other.role === 'subtotal' && other.shape !== 'part')
      copy.expectSum({ words: other.words, since: 0, role: 'subtotal', isOptional: true })
}

export function setBudget(copy: WorkingCopy, typed: string): OperationRefusal | null {
  const stated = sumsOfPlan(copy.first).find(({ role }) => role === 'stated')
  if (typed.trim() === '') {
    if (stated) clearBudget(copy, stated)
    return null
  }
  const replaced = stated && !isCostsTotal(copy, stated) && copy.block(stated.sum.block) ? stated : undefined
  const { words, amount } = amountWords(copy.first, typed, replaced?.sum) ?? {}
  if (words === undefined || amount === undefined) return 'needsAmount'
  if (replaced) {
    const { quote, amount: old } = replaced.sum
    const keepsBound = amount.comparator === '=' && old.comparator !== 'range' && PLAIN_SUM.test(quote)
    const text =
      keepsBound && old.comparator !== '='
        ? quote.replace(PLAIN_SUM, (own) => (own.startsWith(' ') ? ' ' : '') + words)
        : words
    if (text !== quote) copy.apply(replacing(copy.passageNow(replaced.words), text))
    copy.expectSum({ words: replaced.words, since: 0, role: 'stated' })
    return null
  }
  const [id, [before, after]] = [copy.newId(), SENTENCES[copy.first.plan.lang]]
  addToBudgetSection(copy, id, before + words + after, 'start')
  copy.expectSum({
    words: { block: id, start: before.length, end: before.length + words.length },
    role: 'stated',
  })
  if (stated) copy.expectSum({ words: stated.words, since: 0, role: 'subtotal' })
  return null
}
