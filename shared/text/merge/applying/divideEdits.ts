/** Divides the edits of blocks that stay where they are: text by clause, and a table by row, column and cell. */
import { fieldsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { NODES } from '../../schema.ts'
import { pushAll, spliced } from '../arrays.ts'
import { sameContent } from '../attributes.ts'
import { bodyAfter } from './change.ts'
import { alignVersions } from '../matching/clusters.ts'
import type { ChangedGroup } from './comparison.ts'
import { AXES, type Axis, buildGridRows, keysOf, matchTracks, trackGridOf } from '../matching/grid.ts'
import { createScript, type Hunk } from '../merging/hunks.ts'
import {
  addTo,
  appendRun,
  at,
  idsOf,
  type Node,
  ownText,
  type Run,
  sameList,
  withoutSource,
} from '../node.ts'
import { type Body, firstIds, hasId, sectionIdsOf } from '../outline.ts'
import { REMEMBERED_NEIGHBOURS } from '../describePlace.ts'
import type { StoredChange } from '../storedChange.ts'
import { isBreak, type Token } from '../tokens.ts'

/** The blocks whose changes are wanted, and those of them that are to move. Both are ids of either text. */
export type ChangeSelection = { blocks: readonly string[]; moved: readonly string[] }

const CLAUSE_END = /^[，。；：！？,.;:!?\n]?$/u
const SENTENCE_END = /^[。！？.!?\n]?$/u
/** Rows on each side that a row's change keeps, to find its place. */
export const ROWS_AROUND = 2
/** Among merged cells each change of rows stores the whole table. Beyond so many rows in all, about 1 MB, they are one change. */
const MAX_STORED_ROWS = 1_000

const isSame = (a: Node, b: Node): boolean =>
  sameContent(a, b) && a.attrs['monthHeading'] === b.attrs['monthHeading']

/** The change of some blocks of `base`, with their neighbours. `origin` are those blocks, if `from` is a part of them. */
export function createChange(base: Body, { from, to }: ChangedGroup, origin = from): StoredChange {
  const [start, end] = [base.indexOf(at(origin, 0)), base.indexOf(at(origin, origin.length - 1)) + 1]
  const above = base.slice(Math.max(0, start - REMEMBERED_NEIGHBOURS), start).reverse()
  return {
    version: 1,
    cell: null,
    after: firstIds(above),
    before: firstIds(base.slice(end, end + REMEMBERED_NEIGHBOURS)),
    ...(above[0]?.runs[0] && { preceding: ownText(above[0]) }),
    sections: sectionIdsOf(base, origin),
    move: [],
    from: from.map(withoutSource),
    to: to.map(withoutSource),
  }
}

function toNodes(tokens: readonly Token[]): Node[] {
  const nodes: (Node & { runs: Run[] })[] = []
  for (const { text, marks, line } of tokens) {
    if (text === '') nodes.push({ ...line.node, runs: [] })
    for (const [unit, own] of marks.entries()) appendRun(nodes.at(-1)?.runs ?? [], text.charAt(unit), own)
  }
  return nodes
}

/** A split or join is a change of its own. A clause may also end with the first edit, or begin with the second. */
function areApart(first: Hunk, second: Hunk, base: readonly Token[], bySentence: boolean): boolean {
  if ([first, second].some(({ removed, inserted }) => [...removed, ...inserted].some(isBreak))) return true
  const between = base.slice(first.to, second.from)
  if (bySentence) return between.some(({ text }) => SENTENCE_END.test(text))
  const edges = [first.removed.at(-1), first.inserted.at(-1), second.removed[0], second.inserted[0]]
  return [...edges, ...between].some((token) => token !== undefined && CLAUSE_END.test(token.text))
}

const wordsOf = (nodes: Body): string => nodes.map(ownText).join('\n')

/** Whether words change while fields come or go. A value may then move between them, so no clause can go alone. */
function movesValues({ from, to }: ChangedGroup): boolean {
  const [old = '', now = ''] = [from, to].map(wordsOf)
  const [before, after] = [old, now].map((text) =>
    fieldsIn(text)
      .map(({ name }) => name)
      .join(),
  )
  return before !== after && withoutLabelled(old) !== withoutLabelled(now)
}

const isKept = (a: Node, b: Node): boolean => a.attrs['id'] === b.attrs['id'] && isSame(a, b)

/** Each split or join, the edits of each clause, and the new types and formats. */
function byClause({ from, to }: ChangedGroup): ChangedGroup[] {
  const lines = alignVersions({ base: from, ours: to, theirs: from })
  const script = createScript(lines)
  if (script === null) return []
  const { base, kept } = script
  const bySentence = movesValues({ from, to })
  // The script moves words that went into a field, which would be a change of its own.
  if (bySentence && wordsOf(toNodes(base)) !== wordsOf(from)) return []
  const clauses = splitRuns(script.hunks.ours, (hunk, last) => !areApart(last, hunk, base, bySentence))
  const edited = clauses.map((hunks) =>
    hunks.reduceRight((all, hunk) => spliced(all, hunk.from, hunk.to - hunk.from, hunk.inserted), base),
  )
  return [...edited, base.map((token) => kept.ours.get(token) ?? token)].map(toNodes).flatMap((nodes) => {
    const own = from.filter((old) => !nodes.some((node) => isKept(old, node)))
    const version = { from: own, to: nodes.filter((node) => !from.some((old) => isKept(old, node))) }
    return own.length > 0 ? version : version.to.length > 0 ? { from, to: nodes } : []
  })
}

/** The parts, if there are at `least` so many and they add up to the whole in either order. Otherwise the whole. */
function verified(parts: ChangedGroup[], whole: ChangedGroup, least = 2): ChangedGroup[] {
  const gives = (order: ChangedGroup[]): boolean => {
    const changes = order.map((part) => ({
      ...createChange(whole.from, part, originOf(whole, part)),
      keepsNumbers: true,
    }))
    const result = bodyAfter(changes, whole.from)
    return result !== null && sameList(result, whole.to, isSame)
  }
  return parts.length >= least && gives(parts) && gives(parts.toReversed()) ? parts : [whole]
}

const originOf = (whole: ChangedGroup, { from }: ChangedGroup): Body =>
  whole.from.includes(at(from, 0)) ? from : whole.from

const divideText = (whole: ChangedGroup): ChangedGroup[] =>
  sameList(whole.from, whole.to, isSame) ? [] : verified(byClause(whole), whole)

/** Each run of new rows or columns, and each deleted or selected one. None if the table must change as a whole. */
function byTrack(table: Node, layout: Node, axis: Axis, selection?: ChangeSelection): ChangedGroup[] {
  const [base, wanted] = [trackGridOf(withoutSource(table), 'b'), trackGridOf(layout, 'w')]
  matchTracks(base, wanted)
  const [before, after] = [keysOf(base[axis]), keysOf(wanted[axis])]
  const known = new Set(idsOf(table))
  const cells = [
    ...base.cells,
    ...wanted.cells.filter(({ node }) => !idsOf(node).some((id) => known.has(id))),
  ]
  const runs = new Map<string | undefined, string[]>()
  let above: string | undefined
  for (const { key, cells: own } of wanted[axis]) {
    const isNamed = (ids: readonly string[] = []): boolean => own.some(({ node }) => hasId(node, ids))
    if (
      before.includes(key)
        ? axis === 'row' && isNamed(selection?.moved)
        : !selection || isNamed(selection.blocks)
    )
      addTo(runs, above, key)
    else if (before.includes(key)) above = key
  }
  const placed = [...runs].map(([anchor, run]) => {
    const others = before.filter((key) => !run.includes(key))
    return spliced(others, others.indexOf(anchor ?? '') + 1, 0, run)
  })
  const deleted = selection
    ? []
    : before.filter((key) => !after.includes(key)).map((key) => before.filter((other) => other !== key))
  const hasSpans = cells.some(({ row }) => row.length !== 1)
  const [count, kept] = [placed.length + deleted.length, after.filter((key) => before.includes(key))]
  const isReordered = !sameList(
    kept,
    before.filter((key) => kept.includes(key)),
  )
  const isTooLarge = axis === 'row' && hasSpans && count > 1 && count * before.length > MAX_STORED_ROWS
  if (!selection && (isReordered || isTooLarge)) return []
  return [...placed, ...deleted].flatMap((keys) => {
    const lists = [before, keys]
    const start = before.findIndex((key, index) => key !== keys[index])
    const end = before.toReversed().findIndex((key, index) => key !== keys.at(-1 - index))
    // The neighbours are enough to find a row's place again, unless cells span several.
    const isLocal = axis === 'row' && start >= 0 && end >= 0 && !hasSpans
    const [from, to] = lists
      .map((list) =>
        isLocal ? list.slice(Math.max(0, start - ROWS_AROUND), list.length - end + ROWS_AROUND) : list,
      )
      .map((list) =>
        buildGridRows({ row: keysOf(base.row), column: keysOf(base.column), [axis]: list }, cells),
      )
    return from && to && !sameList(before, keys)
      ? { from: [{ ...table, children: from }], to: [{ ...table, children: to }] }
      : []
  })
}

/** Selected rows and columns are one change, because the cells where they cross belong to neither alone. */
function withCrossings(
  tracks: ChangedGroup[],
  old: Node,
  layout: Node,
  selection: ChangeSelection,
): ChangedGroup[] {
  if (AXES.some((axis) => byTrack(old, layout, axis, selection).length === 0)) return tracks
  let to: Body = [old]
  for (const axis of AXES) {
    const changes = byTrack(at(to, 0), layout, axis, selection).map((part) => createChange(to, part, to))
    const result = bodyAfter(changes, to)
    if (result === null) return tracks
    to = result
  }
  return [{ from: [old], to }]
}

function divideTable(base: Body, old: Node, table: Node, selection?: ChangeSelection): StoredChange[] {
  const originals = new Map(
    old.children.flatMap(({ children }) => children.map((cell) => [cell.attrs['id'], cell])),
  )
  const edits: StoredChange[] = []
  const withOldText = (cell: Node): Node => {
    const { id } = cell.attrs
    const from = originals.get(id)?.children
    if (from?.[0] === undefined || typeof id !== 'string') return cell
    const whole = { from, to: cell.children }
    // A cell's paragraphs may have no ids, so a change holds all of them.
    const parts = from.length === 1 ? divideText(whole) : sameList(from, whole.to, isSame) ? [] : [whole]
    if (!selection || selection.blocks.includes(id))
      pushAll(
        edits,
        parts.map((part) => ({ ...createChange(from, part), cell: id })),
      )
    return { ...cell, children: from }
  }
  const layout = withoutSource({
    ...table,
    children: table.children.map((row) => ({ ...row, children: row.children.map(withOldText) })),
  })
  if (sameContent(old, layout)) return edits
  const tracks = AXES.flatMap((axis) => byTrack(old, layout, axis, selection))
  const parts = selection
    ? withCrossings(tracks, old, layout, selection)
    : verified(tracks, { from: [old], to: [layout] }, 1)
  return [...parts.map((part) => createChange(base, part, [old])), ...edits]
}

export function divideEdits(base: Body, whole: ChangedGroup, selection?: ChangeSelection): StoredChange[] {
  const [old, node] = [at(whole.from, 0), at(whole.to, 0)]
  if (old.type === NODES.table && node.type === NODES.table) return divideTable(base, old, node, selection)
  const parts = divideText(whole)
  const selected = parts.filter(({ from, to }) =>
    [...from, ...to].some((one) => hasId(one, selection?.blocks ?? [])),
  )
  return (selected.length > 0 ? selected : parts).map((part) => createChange(base, part))
}
