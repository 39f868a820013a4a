/** The chips of a whole plan. Only a block whose rows or sums have changed gets new ones. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { doubtedField } from '#shared/reading/reader/entries.ts'
import { rowOffers } from '#shared/reading/table/rowOffers.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import { budgetsIn } from '#shared/writing/costs/sums.ts'
import type { BlockChips, PlanChips } from '../../editor/readings/chipDecorations.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Language } from '../../i18n/language.ts'
import { blocksOfLine } from '../answers/giveAnswer.ts'
import { rowsByBlock, taskTableOfState } from '../table/rows.ts'
import type { ChipLine, RowChip } from './chip.ts'
import { chipLinesOf, kindChip } from './chipLines.ts'
import { blockChipsOf } from './drawChips.ts'
import { monthSubtotals } from './monthSubtotals.ts'
import { createOfferFinder } from './offeredOwners.ts'
import { type ChipSum, chipSumsOf, sumChip } from './sumChips.ts'

export type ChipsOfPlan = PlanChips & { linesOf: (block: Block) => readonly ChipLine[] }

type Options = {
  /** The members' colours, by name. */
  colours: ReadonlyMap<string, string>
  /** Only those who can answer are asked. */
  asks: boolean
  language: Language
}
type Drawn = { lines: readonly ChipLine[]; chips: BlockChips } | undefined

/** The sum that gives a row its budget, if it waits for an answer. */
function openSumOf(typed: TypedPlanState, row: TaskRow): Sum | undefined {
  const isDoubted = doubtedField(row.entry) === 'budget'
  const sum = isDoubted || row.leftOut !== null ? budgetsIn(typed).get(row.entry)?.sum : undefined
  const listed = sum && chipSumsOf(typed).get(sum.block)
  return listed?.find((one) => one.sum.start === sum?.start && one.state === 'undecided')?.sum
}

/** A table has its own columns, so it shows only what each row is, and the sums that are not counted. */
function cellLines(typed: TypedPlanState, block: Block, sums: readonly ChipSum[]): ChipLine[] {
  const chips: RowChip[] = sums
    .filter(({ state }) => state === 'undecided' || state === 'leftOut')
    .map((sum) => sumChip(sum))
  const isLast = blocksOfLine(typed, block.id).at(-1) === block
  const [kind, other] = new Set(isLast ? rowsByBlock(typed)(block.id).map((row) => row.kind) : [])
  if (kind)
    chips.push({ ...kindChip(other ? 'mixed' : kind, { type: 'line', block: block.id }), slot: 'more' })
  return chips.length > 0 ? [{ title: '', chips }] : []
}

const withoutQuestions = ({ title, chips }: ChipLine): ChipLine => ({
  title,
  chips: chips.filter(({ look }) => look !== 'asks' && look !== 'empty' && look !== 'more'),
})

export function createChipSource({
  colours,
  asks,
  language,
}: Options): (typed: TypedPlanState) => ChipsOfPlan {
  const cached = cacheByInputs<Drawn>()
  const findOffers = createOfferFinder([...colours.keys()])
  const drawn = (block: Block, all: ChipLine[]): Drawn => {
    const lines = asks ? all : all.map(withoutQuestions).filter(({ chips }) => chips.length > 0)
    return lines.length > 0 ? { lines, chips: blockChipsOf(block, lines) } : undefined
  }
  return memoizeWeak((typed: TypedPlanState): ChipsOfPlan => {
    const { plan, front } = typed
    const rows: ReadonlyMap<BlockId, TaskRow[]> = Map.groupBy(
      taskTableOfState(typed).rows,
      ({ block }) => block,
    )
    const offersOf = asks ? findOffers(typed, rows) : () => []
    const ofBlock = (block: Block): Drawn => {
      // A summary reports on rows, and has none itself.
      if (front.summary) return undefined
      const [own, sums] = [rows.get(block.id) ?? [], chipSumsOf(typed).get(block.id) ?? []]
      if (block.cell) {
        const lines = cellLines(typed, block, sums)
        return lines.length > 0
          ? cached(block, [JSON.stringify(lines)], () => drawn(block, lines))
          : undefined
      }
      const offers = asks ? rowOffers(typed, block) : []
      if (own.length + sums.length + offers.length === 0) return undefined
      // This runs for every row in a pause, so the usual row is compared by identity.
      const inputs: unknown[] = [language, sums.length > 0 && JSON.stringify(sums), ...offers]
      for (const row of own) {
        const isAsWritten = row.cost === null || row.cost === row.entry.amount
        inputs.push(row.cells, offersOf(row).join(), isAsWritten ? row.cost : JSON.stringify(row.cost))
      }
      return cached(block, inputs, () => {
        const entries = own.map((row) => {
          const openSum = asks ? openSumOf(typed, row) : undefined
          return { row, block, lang: plan.lang, offered: offersOf(row), openSum, colours }
        })
        return drawn(block, chipLinesOf(block, entries, sums, offers))
      })
    }
    return {
      ofBlock: (block) => ofBlock(block)?.chips,
      linesOf: (block) => ofBlock(block)?.lines ?? [],
      subtotals: monthSubtotals(typed, rows),
    }
  })
}
