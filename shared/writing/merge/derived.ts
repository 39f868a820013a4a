/** Works out what follows from a merged text's rows: each 小计 and 合计, the balance lines, and the row numbers (序号). */
import type { Block } from '#shared/plan/block.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { balanceLines } from '#shared/reading/reader/sums/balance.ts'
import { matchRows } from '#shared/reading/table/matchRows.ts'
import type { Step } from '../change.ts'
import { balanceSteps, rightBalanceBlocks } from '../costs/balance.ts'
import { replacing } from '../costs/costWords.ts'
import type { PlacedSum } from '../costs/sums.ts'
import { isListed, rightTotals, totalEdits } from '../costs/totals.ts'
import { sequencesOf, withSerial } from '../serials.ts'
import type { Lineage } from './lineages.ts'
import { type PlanRow, rowsIn, serialsIn } from './rows.ts'
import { blockIn, shownText, type Version, type Versioner } from './version.ts'

const totalsIn = memoizeWeak(({ text }: Version) => rightTotals(text))

const isRight = ({ version, sum }: PlanRow): boolean =>
  totalsIn(version).right.some(({ total }) => total === sum)

/** Whether a row is a total that adds up in each of `models` that has it. One that a side left wrong is words. */
export function isDerived({ ours, theirs }: Lineage, models: readonly Version[]): boolean {
  const rows = [ours, theirs].flatMap((row) => (row?.sum && models.includes(row.version) ? row : []))
  return rows.length > 0 && rows.every(isRight)
}

const sumsOf = (version: Version): PlanRow[] => rowsIn(version).filter(({ sum }) => sum)

function totalSteps(merged: Version, models: readonly Version[]): Step[] {
  if (models.every((model) => totalsIn(model).right.length === 0)) return []
  const pairs = models.flatMap((model) => [...matchRows(sumsOf(model), sumsOf(merged))])
  const now = new Map(pairs.map(([row, old]) => [old.sum, row.sum]))
  const wrong = new Set(pairs.flatMap(([row, old]) => (isRight(old) ? [] : [row.sum])))
  const nowOf = (sums: Iterable<PlacedSum>): PlacedSum[] => [...sums].flatMap((sum) => now.get(sum) ?? [])
  const totals = new Set(models.flatMap((model) => nowOf(totalsIn(model).totals)))
  const costs = new Set(pairs.flatMap(([row, old]) => (old.sum?.role === 'cost' && row.sum) || []))
  // A row that a late change brings is in no model, and a total that lacks it may be why it does not count.
  const known = new Set(pairs.map(([row]) => row))
  for (const row of sumsOf(merged))
    if (row.sum?.line.isRow && isListed(row.sum) && !known.has(row)) costs.add(row.sum)
  const right = models
    .flatMap((model) => totalsIn(model).right)
    // Only a side that has a left-out row shows whether the total includes such rows.
    .sort((a, b) => Number(b.isPart === isListed) - Number(a.isPart === isListed))
    .flatMap((way) => nowOf([way.total]).map((total) => ({ ...way, total })))
    .filter(({ total }, at, all) => !wrong.has(total) && all.findIndex((one) => one.total === total) === at)
  return totalEdits(merged.text, right, totals, costs)
}

/** The numbered cells of each table. */
function serialTables(version: Version): Block[][] {
  const cells = [...serialsIn(version)].flatMap((id) => blockIn(version).get(id) ?? [])
  return [...Map.groupBy(cells, ({ cell }) => cell?.table).values()]
}

const isNumbered = ({ text }: Block): boolean => /\d/u.test(text)

/** Numbers that count up in every model count up in the merged text. A table may start again at 1. */
function serialSteps(merged: Version, models: readonly Version[]): Step[] {
  return serialTables(merged).flatMap((cells) => {
    const ids = new Set(cells.map(({ id }) => id))
    const twins = models.flatMap(serialTables).filter((table) => table.some(({ id }) => ids.has(id)))
    const numbered = new Set(twins.flat().flatMap((cell) => (isNumbered(cell) ? cell.id : [])))
    // A side that deleted all numbered rows says nothing about the numbers.
    const tables = twins.filter((table) => table.some(({ id }) => numbered.has(id)))
    const sequences = tables.map((table) => sequencesOf(table.filter(isNumbered)))
    const counts = new Set(sequences.map((runs) => new Set(runs?.values()).size))
    const sample = cells.find(isNumbered)
    if (!sample || sequences.length === 0 || sequences.includes(null) || counts.size > 1) return []
    const isKnown = ({ id }: Block): boolean => models.some((model) => blockIn(model).has(id))
    let [run, last] = [1, 0]
    return cells.flatMap((cell) => {
      const own = sequences.map((runs) => runs?.get(cell.id)).find(Boolean)
      // A row that the merge added has no number yet. One that its author left without a number stays so.
      if (!isNumbered(cell) && (isKnown(cell) ? own === undefined : cell.text !== '')) return []
      if (own !== undefined && own > run) [run, last] = [own, 0]
      const words = withSerial(sample.text, ++last)
      const isSame = parseInt(cell.text) === last
      return isSame ? [] : replacing({ block: cell.id, start: 0, end: cell.text.length }, words)
    })
  })
}

const hasBalance = ({ text }: Version): boolean => balanceLines(text.plan).length > 0

/** The blocks of a version's balance lines that are right. */
export const balanceIn = memoizeWeak((version: Version): string[] =>
  hasBalance(version) ? rightBalanceBlocks(shownText(version).plan) : [],
)

/** What was right in the `models` is right in the result. */
export function withDerived(versioner: Versioner, merged: Version, models: readonly Version[]): Version {
  const steps = [...totalSteps(merged, models), ...serialSteps(merged, models)]
  const totalled = versioner.apply(merged, { steps, verdicts: {} })
  if (!hasBalance(totalled)) return totalled
  const plans = models.map((model) => shownText(model).plan)
  const balanced = balanceSteps(shownText(totalled), plans, versioner.newId)
  return versioner.apply(totalled, { steps: balanced, verdicts: {} })
}
