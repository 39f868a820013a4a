/** Works out what follows from a merged text's rows: each 小计 and 合计, the balance lines, and the row numbers (序号). */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { balanceLines } from '#shared/reading/reader/sums.ts'
import { hasSameCells, matchRows } from '#shared/reading/reader/matchRows.ts'
import { createConflict, type MergeLog } from '#shared/text/merge/merging/conflict.ts'
import type { Step } from '../change/change.ts'
import { balanceSteps, rightBalanceBlocks } from '../costs/balance.ts'
import { replacing } from '../costs/costWords.ts'
import { type PlacedSum, sumsAt, sumsOfPlan } from '../costs/sums.ts'
import { isCountedSum, isListed, PARTS, rightTotals, totalEdits } from '../costs/totals.ts'
import { sequencesOf, withSerial } from '../schedule/serials.ts'
import type { Lineage } from './lineages.ts'
import { patchBetween } from './patchBetween.ts'
import { serialsIn, sumsInVersion } from './rows.ts'
import { blocksByIdIn, isCostIn, shownText, type Version, type Versioner } from './version.ts'

const totalsIn = memoizeWeak(({ text }: Version) => rightTotals(text))

const addsUp = (version: Version, sum: PlacedSum | undefined): boolean =>
  totalsIn(version).right.some(({ total }) => total === sum)

/**
 * Whether a row is a total that the merge works out: it adds up on each `seen` side that changed it, or on all if none did.
 * A total that a member typed, and that does not add up, is merged as words.
 */
export function isDerived({ base, ours, theirs }: Lineage, seen: readonly Version[]): boolean {
  const rows = [ours, theirs].flatMap((row) => (row?.sum && seen.includes(row.version) ? row : []))
  const changed = rows.filter(({ cells }) => cells.budget !== base?.cells.budget)
  return (
    rows.length > 0 && (changed.length > 0 ? changed : rows).every(({ version, sum }) => addsUp(version, sum))
  )
}

type Sides = { versioner: Versioner; seen: readonly Version[]; all: readonly Lineage[] }

/**
 * The edits that make the totals add up. The reader counts an unclear line such as 10条×1.5元=15元 only while the total
 * agrees, so the sides say which sums are costs, and not the merged text with its stale total.
 */
function totalSteps(merged: Version, { seen, all }: Sides): Step[] {
  if (seen.every((side) => totalsIn(side).right.length === 0)) return []
  const now = new Map(
    seen.flatMap((side) =>
      Array.from(
        matchRows(sumsInVersion(side), sumsInVersion(merged)),
        ([row, old]) => [old.sum, row.sum] as const,
      ),
    ),
  )
  const nowOf = (sums: Iterable<PlacedSum>): PlacedSum[] => [...sums].flatMap((sum) => now.get(sum) ?? [])
  const totals = new Set(seen.flatMap((side) => nowOf(totalsIn(side).totals)))
  const typed = new Set(
    nowOf(
      all.flatMap((row) => (isDerived(row, seen) ? [] : [row.ours?.sum ?? [], row.theirs?.sum ?? []].flat())),
    ),
  )
  const costs = new Set(
    seen.flatMap((side) =>
      nowOf(sumsOfPlan(side.text).filter((sum) => sum.role === 'cost' || isCostIn(side, sum))),
    ),
  )
  const known = new Set(now.values())
  const added = all.flatMap(({ base, ours }) => (!base && ours?.sum?.role === 'cost' ? ours.cells : []))
  for (const { sum, cells } of sumsInVersion(merged)) {
    // A cost or a table row that a suggestion adds is on no seen side, and counts too.
    const isNewRow =
      !known.has(sum) && ((sum.line.isRow && isListed(sum)) || added.some((one) => hasSameCells(one, cells)))
    if (isNewRow || sumsAt(shownText(merged), sum.words).some(isCountedSum)) costs.add(sum)
  }
  const right = seen
    .flatMap((side) => totalsIn(side).right)
    // If Anna dismissed a line and her 合计 still includes it, the merged 合计 does too. So the widest way comes first.
    .sort((a, b) => PARTS.indexOf(b.isPart) - PARTS.indexOf(a.isPart))
    .flatMap((way) => nowOf([way.total]).map((total) => ({ ...way, total })))
    .filter(({ total }, at, own) => !typed.has(total) && own.findIndex((one) => one.total === total) === at)
  // Such a 合计 also keeps a dismissed line that now shares its block with another sum, which makes it unclear.
  const isDismissed = ({ sum, shape }: PlacedSum): boolean =>
    shape === 'unclear' && decidedRole(sum, merged.decisions) === 'leftOut'
  const ways = right.map((way) =>
    way.isPart === isCountedSum
      ? way
      : { ...way, isPart: (one: PlacedSum) => way.isPart(one) || isDismissed(one) },
  )
  return totalEdits(merged.text, ways, totals, costs)
}

/** The 序号 cells of each table. */
function serialTables(version: Version): Block[][] {
  const cells = [...serialsIn(version)].flatMap((id) => blocksByIdIn(version).get(id) ?? [])
  return [...Map.groupBy(cells, ({ cell }) => cell?.table).values()]
}

const isNumbered = ({ text }: Block): boolean => /\d/u.test(text)

/** How each `seen` side counts the table with these 序号 cells, which may start again at 1. None if a side has a gap. */
function sequencesFor(cells: readonly Block[], seen: readonly Version[]): ReturnType<typeof sequencesOf>[] {
  const ids = new Set(cells.map(({ id }) => id))
  const twins = seen.flatMap(serialTables).filter((table) => table.some(({ id }) => ids.has(id)))
  const numbered = new Set(twins.flat().flatMap((cell) => (isNumbered(cell) ? cell.id : [])))
  // A side that deleted all numbered rows says nothing about the numbers.
  const tables = twins.filter((table) => table.some(({ id }) => numbered.has(id)))
  const sequences = tables.map((table) => sequencesOf(table.filter(isNumbered)))
  const counts = new Set(sequences.map((runs) => new Set(runs?.values()).size))
  return sequences.includes(null) || counts.size > 1 ? [] : sequences
}

/** The 序号 cells of a text that the merge numbers again. */
export const derivedSerials = (version: Version, seen: readonly Version[]): string[] =>
  serialTables(version).flatMap((cells) =>
    sequencesFor(cells, seen).length > 0 ? cells.filter(isNumbered).map(({ id }) => id) : [],
  )

function serialSteps(merged: Version, seen: readonly Version[]): Step[] {
  return serialTables(merged).flatMap((cells) => {
    const [sequences, sample] = [sequencesFor(cells, seen), cells.find(isNumbered)]
    if (!sample || sequences.length === 0) return []
    const isKnown = ({ id }: Block): boolean => seen.some((side) => blocksByIdIn(side).has(id))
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

type Derived = MergeLog & { version: Version }

/** The blocks of the totals and balance lines that add up. */
export const rightBlocksIn = (version: Version): string[] => [
  ...totalsIn(version).right.map(({ total }) => total.sum.block),
  ...balanceIn(version),
]

/** Writes totals, and reads them again. One that does not add up then is not written: its new figure becomes a conflict. */
function writeTotals(versioner: Versioner, start: Version, steps: Step[]): Derived {
  const apply = (text: Version, own: Step[]): Version => versioner.apply(text, { steps: own, decisions: {} })
  const written = apply(start, steps)
  const isWrong = (id: string): boolean =>
    blocksByIdIn(written).has(id) && !rightBlocksIn(written).includes(id)
  const failed = steps.flatMap((step) => (step.type === 'edit' && isWrong(step.block) ? step : []))
  if (failed.length === 0) return { version: written, conflicts: [] }
  const { version, conflicts } = writeTotals(
    versioner,
    start,
    steps.filter((step) => !failed.some((one) => one === step)),
  )
  for (const [block, edits] of Map.groupBy(failed, (step) => step.block)) {
    const offered = apply(version, edits)
    const patch = patchBetween(version.tree.body, offered.tree.body)
    const [theirs = '', ours = ''] = [version, offered].map((text) => blocksByIdIn(text).get(block)?.text)
    if (patch) conflicts.push(createConflict({ kind: 'text', block, patch, base: theirs, theirs, ours }))
  }
  return { version, conflicts }
}

/** Works out each total, balance line and column of row numbers that was right on all `seen` sides. */
export function withDerived(sides: Sides, merged: Version): Derived {
  const { versioner, seen } = sides
  const numbered = versioner.apply(merged, { steps: serialSteps(merged, seen), decisions: {} })
  const totalled = writeTotals(versioner, numbered, totalSteps(numbered, sides))
  if (!hasBalance(totalled.version)) return totalled
  const plans = seen.map((side) => shownText(side).plan)
  const steps = balanceSteps(shownText(totalled.version), plans, versioner.newId)
  const { version, conflicts } = writeTotals(versioner, totalled.version, steps)
  return { version, conflicts: [...totalled.conflicts, ...conflicts] }
}
