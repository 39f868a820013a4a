/**
 * Gives a moved or added item the month heading and the number that its neighbours have. They are stored only where
 * they differ from the automatic ones (RULES T2).
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { printMonths, printNumber, sameRun, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { monthsLike } from '../fields/monthsLike.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'

type Run = readonly Block[]

const runsOf = memoizeWeak((blocks: readonly Block[]): Run[] => {
  const runs: Block[][] = []
  for (const [at, block] of blocks.entries()) {
    if (block.kind !== 'monthlyItem') continue
    if (sameRun(blocks[at - 1], block)) runs.at(-1)?.push(block)
    else runs.push([block])
  }
  return runs
})

/** The run with this item, and the runs to imitate: the others, nearest first, then those before the operations. */
function runsAround({ blocks, first }: WorkingCopy, id: BlockId): { run: Run; models: Run[] } {
  const runs = runsOf(blocks)
  const at = runs.findIndex((run) => run.some((block) => block.id === id))
  const others = [...runs.slice(0, at).reverse(), ...runs.slice(at + 1)]
  return { run: runs[at] ?? [], models: [...others, ...runsOf(first.blocks)] }
}

const isBulletOrNone = (number: string): boolean => !/[\p{L}\p{N}]/u.test(number)

/** How a run marks its items: with a number, a bullet or ''. A lone item without any shows nothing of that. */
const styleOf = (run: Run, automatic: string): string | undefined =>
  run.findLast(({ number }) => number != null)?.number ?? (run.length > 1 ? automatic : undefined)

/** The number of an item that is alone in its month, where the schedule numbers such items. */
const loneNumber = ({ first }: WorkingCopy): string | undefined =>
  runsOf(first.blocks)
    .map((run) => (run.length === 1 ? (run[0]?.number ?? '') : ''))
    .find((number) => typedNumber(number)?.value === 1)

function setNumber(copy: WorkingCopy, block: BlockId, number: string): void {
  copy.apply({ type: 'set', block, attributes: { number } })
}

function matchNumbers(copy: WorkingCopy, id: BlockId, run: Run, models: readonly Run[]): void {
  const automatic = copy.first.front.numbering[2] ?? '1、'
  const neighbours = run.filter((block) => block.id !== id)
  const style = [neighbours, ...models].map((one) => styleOf(one, automatic)).find((one) => one !== undefined)
  if (style === undefined) return
  const isNumbered = typedNumber(style) !== null
  if (!isNumbered && !isBulletOrNone(style)) return
  let place = 0
  for (const block of run) {
    place = typedNumber(block.number ?? '')?.value ?? place + 1
    const drawn = run.length === 1 ? '' : printNumber(automatic, place)
    const counted = run.length === 1 ? (loneNumber(copy) ?? '') : printNumber(style, place)
    const number = isNumbered ? counted : style
    if (block.number == null && number !== drawn) setNumber(copy, block.id, number)
  }
}

/** Labels an item that has just taken its place, with an automatic number and heading. */
export function labelLikeNeighbours(copy: WorkingCopy, id: BlockId): void {
  const { run, models } = runsAround(copy, id)
  const [head] = run
  if (head === undefined) return
  matchNumbers(copy, id, run, models)
  if (head.id !== id) return
  const months = head.months ?? []
  const monthHeading = models.map(([other]) => monthsLike(other?.monthHeading ?? '', months)).find(Boolean)
  const automatic = `${printMonths(months, copy.first.plan.lang)}\n`
  // Without a heading of its own above 4月底, a merge would take the item for one of that run.
  const isAboveMonth = copy.blocks[copy.indexOf(id) + run.length]?.months?.join() === months.join()
  if (months.length > 0 && (isAboveMonth || (monthHeading ?? automatic) !== automatic))
    copy.apply({ type: 'set', block: id, attributes: { monthHeading: monthHeading ?? automatic } })
}
