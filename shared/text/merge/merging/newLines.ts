/** Fits the number that a line brings with it, such as a restored one, to the list that it joins (RULES T2). */
import { listKey } from '#shared/plan/numbering/paragraphNumbers.ts'
import { type NumberedLine, numberedLines } from '#shared/plan/numbering/renumber.ts'
import { at } from '../node.ts'
import type { Body } from '../outline.ts'
import { listLinesOfBody, withNumbers } from './listNumbers.ts'

const listsOf = (body: Body): NumberedLine[][] => [
  ...new Set(numberedLines(listLinesOfBody(body)).map(({ list }) => list)),
]

/**
 * An entry that was alone shows no number, so its new neighbours have none to count on from. All become automatic, unless
 * the neighbours are meant to have no numbers.
 */
export function joinLoneEntries(before: Body, after: Body): Body {
  const old = new Map(listLinesOfBody(before).map((line) => [line.id, line]))
  const lines = listLinesOfBody(after)
  let start = 0
  const runs = Map.groupBy(lines.keys(), (index) => (at(lines, index).continuesRun ? start : (start = index)))
  const wasAlone = (index: number): boolean => {
    const line = old.get(at(lines, index).id)
    return line?.source === 'automatic' && line.marker === ''
  }
  const numbers = new Map(
    [...runs.values()].flatMap((run): [number, { number?: string }][] => {
      const stored = run.filter((index) => at(lines, index).source === 'attribute')
      const [lone, ...rest] = run.filter((index) => !stored.includes(index))
      if (lone === undefined || stored.length === 0) return []
      if (wasAlone(lone) && rest.length === 0 && stored.every((index) => !at(lines, index).marker))
        return [[lone, { number: '' }]]
      const [only, other] = run.filter((index) => old.has(at(lines, index).id))
      // A numbered paragraph above or below may be of the same list, which then has stored numbers.
      const isWhole = [at(run, 0) - 1, at(run, 0) + run.length].every(
        (index) => !lines[index]?.marker || lines[index].source !== 'text',
      )
      const joins = only !== undefined && other === undefined && wasAlone(only) && isWhole
      return joins ? stored.map((index) => [index, {}]) : []
    }),
  )
  if (numbers.size === 0) return after
  return after.map((node, index) => {
    const { number: _number, ...attrs } = node.attrs
    return numbers.has(index) ? { ...node, attrs: { ...attrs, ...numbers.get(index) } } : node
  })
}

/** Whether the text's numbers run on from list to list, so that this one was not meant to start at 1. */
function runsOn([first]: readonly NumberedLine[], others: readonly NumberedLine[][]): boolean {
  const last = others.length === 1 ? others[0]?.at(-1) : undefined
  const follows = first && last && last.index < first.index && last.value === first.value - 1
  return follows || others.some((list) => at(list, 0).value > 1)
}

/** Counts a list of only new lines from 1. The 2、 of a restored line followed a line that is gone. */
export function startNewLists(before: Body, after: Body): Body {
  const old = new Set(listLinesOfBody(before).map(({ id }) => id))
  const lists = listsOf(after)
  const numbers = lists.flatMap((list) => {
    const first = at(list, 0)
    if (first.value <= 1 || list.some(({ id }) => old.has(id))) return []
    const others = lists.filter((one) => one !== list && listKey(at(one, 0)) === listKey(first))
    return runsOn(list, others)
      ? []
      : list.map(({ id, value }) => [id, Math.max(1, value - first.value + 1)] as const)
  })
  return numbers.length === 0 ? after : withNumbers(after, new Map(numbers))
}
