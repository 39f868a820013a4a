/**
 * A budget in a label or a cell overrules the sums in its sentence: 每人150元（经费：853元）. A merge may bring back the words under which
 * such a sum once counted, or make its task a cost. The row must then not count twice.
 */
import { setDecision, decidedBlocks, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { sumDecision, withoutDropped } from '#shared/plan/decisions/parts.ts'
import { overlap, quoteSpan, sentenceAround } from '#shared/reading/reader/entries.ts'
import { budgetsIn, type PlacedSum, sumsOfBlock } from '../costs/sums.ts'
import { locateRows } from './locate.ts'
import { budgetOf, versionLineOf, type VersionedRow } from './rows.ts'
import { blocksByIdIn, isCostIn, type Version } from './version.ts'
import type { Merge, WantedRow } from './wanted.ts'

const sumsOfLine = ({ version, block }: VersionedRow): PlacedSum[] =>
  versionLineOf(version, block).flatMap(({ id }) => sumsOfBlock(version.text, id))

/** The sums of a row's line that are no entry's budget. */
function spareSums(row: VersionedRow): PlacedSum[] {
  const budgets = new Set(budgetsIn(row.version.text).values())
  return sumsOfLine(row).filter((sum) => !budgets.has(sum))
}

const hasBudget = (row: VersionedRow | undefined, { sum }: PlacedSum): boolean =>
  row?.entry?.amount?.value === sum.amount.value

const wasBudget = ({ base, ours, theirs }: WantedRow, sum: PlacedSum): boolean =>
  [base, ours, theirs].some((row) => hasBudget(row, sum))

/** The costs that a member's table shows in a row's line. The $880 of "40 at $22, $880 in all" only repeats the budget, and is none. */
function costsBeside(row: VersionedRow): PlacedSum[] {
  const own = budgetOf(row)
  const mayBeRepeat = own !== undefined && !own.isLabelled && !isCostIn(row.version, own)
  return spareSums(row).filter((sum) => isCostIn(row.version, sum) && !(mayBeRepeat && hasBudget(row, sum)))
}

/** The sums that a row's budget overrules. The 300元 of 另租车300元（经费：700元） is none if a member saw it counted beside the row. */
function overruledSums(merge: Merge, wanted: WantedRow, row: VersionedRow): PlacedSum[] {
  const { version, block, entry } = row
  const own = sumsOfLine(row).length > 1 ? budgetOf(row) : undefined
  const seen = [wanted.ours, wanted.theirs].flatMap((one) =>
    one && merge.seen.includes(one.version) ? one : [],
  )
  if (!entry || !own || seen.length === 0) return []
  const sentence = sentenceAround(blocksByIdIn(version).get(block)?.text ?? '', quoteSpan(entry))
  const isOverruled = (one: PlacedSum): boolean => {
    if (one.sum.block !== block) return wasBudget(wanted, one)
    if (own.sum.block !== block) return overlap(one.words, sentence)
    return (
      !!own.isLabelled &&
      overlap(one.words, wasBudget(wanted, one) ? sentence : { start: entry.start, end: own.words.start })
    )
  }
  const costs = seen.flatMap(costsBeside)
  return spareSums(row).filter(
    (one) =>
      isOverruled(one) &&
      !costs.some(({ sum }) => sum.quote === one.sum.quote || sum.title === one.sum.title),
  )
}

/** The decisions that stop overruled sums from counting in `merged`, once it has the `added` ones. */
export function overruledSumDecisions(merge: Merge, merged: Version, added: Decisions): Decisions {
  const decisions: Decisions = {}
  let version = { ...merged, decisions: { ...merged.decisions, ...added } }
  const uncount = (sum: PlacedSum, role: 'leftOut' | null): void => {
    if (!isCostIn(version, sum)) return
    setDecision(decisions, sumDecision(sum.sum, role))
    version = { ...merged, decisions: { ...version.decisions, ...decisions } }
  }
  const judged = decidedBlocks(version.decisions)
  for (const [wanted, row] of locateRows(merge.all, merged)) {
    if (!row.entry || !judged.has(row.block)) continue
    const isTask = withoutDropped([row.entry], version.decisions).length > 0
    for (const sum of overruledSums(merge, wanted, row)) {
      // Beside a task, the sum becomes undecided, so the table asks. Beside a cost the reader would count it, so it is dismissed.
      if (isTask || !wasBudget(wanted, sum)) uncount(sum, null)
      if (!isTask) uncount(sum, 'leftOut')
    }
  }
  return decisions
}
