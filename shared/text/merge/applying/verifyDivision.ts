/** Tries a division on its base. Where the changes do not add up to the wanted text, one larger change replaces them. */
import { withoutParagraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import { spliced } from '../arrays.ts'
import { bodyAfter } from './change.ts'
import { listLinesOfBody } from '../merging/listNumbers.ts'
import { changeKindOf, movesBlocks } from './changeKind.ts'
import type { BodyComparison, ChangedGroup } from './comparison.ts'
import { createChange } from './divideEdits.ts'
import { type Body, isHeading, monthsAttribute } from '../outline.ts'
import { type Node, sameList, textOf } from '../node.ts'
import type { StoredChange } from '../storedChange.ts'

const asWritten = (text: string): string => text

const filled = (body: Body): Body => body.filter((node) => textOf(node) !== '')

/** Blank lines and formats do not count. */
function readsAlike(a: Body, b: Body, read = asWritten): boolean {
  return sameList(
    filled(a),
    filled(b),
    (x, y) =>
      x.type === y.type && monthsAttribute(x) === monthsAttribute(y) && read(textOf(x)) === read(textOf(y)),
  )
}

/** Each pair of changes meets in both orders, and each move meets all the other changes. */
function addsUp(changes: readonly StoredChange[], base: Body, wanted: Body): boolean {
  // Only a number that is typed in the text is compared, and counting the lists again is half of the work.
  const isCounted = [base, wanted].some((body) =>
    listLinesOfBody(body).some(({ source, marker }) => source === 'text' && marker !== ''),
  )
  const all = isCounted ? changes : changes.map((change) => ({ ...change, keepsNumbers: true }))
  const { moves, others = [] } = Object.groupBy(all, (change) =>
    movesBlocks(changeKindOf(change)) ? 'moves' : 'others',
  )
  const first = bodyAfter(all, base)
  // Applying counts a typed list again, which its author may not have done.
  if (first === null || !readsAlike(first, wanted, withoutParagraphNumber)) return false
  return [
    ...(all.length > 1 ? [all.toReversed()] : []),
    ...(moves && others.length > 0 ? [[...others, ...moves]] : []),
  ].every((order) => {
    const body = bodyAfter(order, base)
    return body !== null && readsAlike(body, first)
  })
}

/** Cuts both texts above each of these wanted blocks, unless a move, split or join crosses it. */
function cutAbove(
  bounds: Body,
  { base, wanted, original, groups }: BodyComparison,
): (ChangedGroup & { start: number })[] {
  const positions = new Map<Node | undefined, number>(
    [base, wanted].flatMap((body) => body.map((node, index) => [node, index] as const)),
  )
  const indexOf = (node: Node | undefined): number => positions.get(node) ?? 0
  const cuts = bounds
    .map((bound) => ({ start: indexOf(original.get(bound)), own: indexOf(bound) }))
    .filter(({ start, own }) =>
      groups.every(({ from, to }) => {
        const sides = [...from.map((node) => indexOf(node) < start), ...to.map((node) => indexOf(node) < own)]
        return start > 0 && new Set(sides).size === 1
      }),
    )
  return [{ start: 0, own: 0 }, ...cuts].map(({ start, own }, index) => ({
    start,
    from: base.slice(start, cuts[index]?.start),
    to: wanted.slice(own, cuts[index]?.own),
  }))
}

/**
 * `divide` gives the changes of some groups, and `settled` are the wanted blocks that stay where they are. The larger
 * change reaches from one of those to the next, or else over a section, or else over the whole text.
 */
export function verifyDivision(
  texts: BodyComparison,
  settled: Body,
  divide: (groups: readonly ChangedGroup[]) => StoredChange[],
): StoredChange[] {
  const { base, wanted, groups } = texts
  let changes = divide(groups)
  for (const bounds of [settled, settled.filter(isHeading), []]) {
    if (base.length === 0 || addsUp(changes, base, wanted)) break
    changes = cutAbove(bounds, texts).flatMap(({ start, from, to }) => {
      const blocks = new Set([...from, ...to])
      const own = divide(
        groups.filter((group) => [...group.from, ...group.to].some((node) => blocks.has(node))),
      )
      return addsUp(own, base, spliced(base, start, from.length, to)) ? own : createChange(base, { from, to })
    })
  }
  return changes
}
