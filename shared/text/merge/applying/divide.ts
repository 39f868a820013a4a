/** Divides the difference between two texts into changes that can be applied alone, and in any order. */
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { copyValues } from '../attributes.ts'
import {
  changesMonth,
  compare,
  type BodyComparison,
  findMoved,
  headingsAbove,
  type ChangedGroup,
} from './comparison.ts'
import { createChange, divideEdits, type ChangeSelection } from './divideEdits.ts'
import { type Body, firstIds, hasId, isHeading, outlineLevel, monthsAttribute, until } from '../outline.ts'
import { describePlace } from '../describePlace.ts'
import { MONTH_ATTRIBUTES } from './months.ts'
import { at, idsOf, type Node } from '../node.ts'
import type { StoredChange, ChangePlace } from '../storedChange.ts'
import { verifyDivision } from './verifyDivision.ts'

type Test = (node: Node) => boolean
type Link = (previous: Node, node: Node) => boolean

/** Groups neighbours. A section is a run of its own, and so is a month outside one. */
const runsOf = (nodes: Body, follows: Link): Node[][] =>
  splitRuns(nodes, (node, last, first) => {
    const belongs = isHeading(first)
      ? outlineLevel(node) > outlineLevel(first)
      : !isHeading(node) && monthsAttribute(node) === monthsAttribute(first)
    return belongs && follows(last, node)
  })

/** Whether two blocks are neighbours among those that `counts` passes. */
const adjoins =
  (body: Body, counts: Test = () => true): Link =>
  (previous, node) =>
    body.slice(body.indexOf(previous) + 1).find(counts) === node

class Division {
  private readonly texts: BodyComparison
  private readonly selection: ChangeSelection | undefined
  private readonly moved: Set<Node>
  /** The base's blocks that the wanted text has too. */
  private readonly kept: Set<Node>
  private readonly wantedById: Map<string, Node>
  private readonly headings: ReturnType<typeof headingsAbove>

  constructor(texts: BodyComparison, moved: Body, selection: ChangeSelection | undefined) {
    this.texts = texts
    this.selection = selection
    this.moved = new Set(moved)
    this.kept = new Set(texts.original.values())
    this.wantedById = new Map(
      texts.wanted.toReversed().flatMap((node) => idsOf(node).map((id) => [id, node] as const)),
    )
    this.headings = headingsAbove(texts.base)
  }

  readonly isSettled: Test = (node) => this.texts.original.has(node) && !this.moved.has(node)

  private readonly oldOf = (node: Node): Node => this.texts.original.get(node) ?? node

  /** A neighbour's id in both texts. That of a list item does not exist until its own change is applied. */
  private readonly lastingId = (id: string): string => {
    const node = this.wantedById.get(id)
    if (node === undefined || !this.isSettled(node)) return id
    return idsOf(node).find((one) => hasId(this.oldOf(node), [one])) ?? id
  }

  private readonly placeOf = (run: Body): ChangePlace => {
    const { base, wanted, original } = this.texts
    const [first, last] = [at(run, 0), at(run, run.length - 1)]
    const start = wanted.indexOf(first)
    const around = describePlace(wanted, [start, wanted.indexOf(last) + 1], this.isSettled)
    const place = {
      ...around,
      blocks: firstIds(run),
      above: around.above.map(this.lastingId),
      below: around.below.map(this.lastingId),
    }
    if (place.isSection) {
      // A heading that moves without the blocks under it takes none along.
      const rest = original.has(last) ? until(base.slice(base.indexOf(this.oldOf(last)) + 1), isHeading) : []
      return wanted.some((node) => this.isSettled(node) && rest.includes(this.oldOf(node)))
        ? { ...place, isSection: false, section: undefined }
        : place
    }
    // Until another change has deleted the heading above, the run belongs under it.
    const above = wanted.slice(0, start).findLast((node) => isHeading(node) || this.isSettled(node))
    const heading = this.selection ? undefined : this.headings.get(original.get(above))
    return heading && !this.kept.has(heading) ? { ...place, section: idsOf(heading)[0] } : place
  }

  /** Whether a block has to be placed: it moves, or it is new and not next to a part of its text that stays. */
  private isLoose(node: Node, group: ChangedGroup, steps = [-1, 1]): boolean {
    const { wanted, original } = this.texts
    if (original.has(node)) return this.moved.has(node)
    const follows = adjoins(wanted, (one) => original.has(one) || group.to.includes(one))
    return steps.every((step) => {
      const other = group.to[group.to.indexOf(node) + step]
      const isBeside = other !== undefined && (step < 0 ? follows(other, node) : follows(node, other))
      return !isBeside || this.isLoose(other, group, [step])
    })
  }

  /** The edits of blocks that both texts have. One block's move is a change of its own, and has its new month. */
  private edits(group: ChangedGroup): StoredChange[] {
    const { base, wanted } = this.texts
    const [old, node] = [at(group.from, 0), at(group.to, 0)]
    if (this.isSingle(group)) {
      const attrs = changesMonth(node, old) ? copyValues(node.attrs, old.attrs, MONTH_ATTRIBUTES) : node.attrs
      return divideEdits(base, { from: [old], to: [{ ...node, attrs }] }, this.selection)
    }
    const places = runsOf(
      group.to.filter((one) => this.isLoose(one, group)),
      adjoins(wanted),
    ).map(this.placeOf)
    if (places.length === 0) return divideEdits(base, group, this.selection)
    return [
      { ...createChange(base, group), move: firstIds(group.to.filter((one) => this.moved.has(one))), places },
    ]
  }

  private readonly isSingle = ({ from, to }: ChangedGroup): boolean =>
    from.length === 1 && to.length === 1 && this.texts.original.has(to[0])

  private move(run: Body): StoredChange {
    const from = run.map(this.oldOf)
    const to = run.map((node, index) => {
      const old = at(from, index)
      // A number that was pinned in its old month would be wrong in the new one.
      const names = changesMonth(node, old) ? [...MONTH_ATTRIBUTES, 'number'] : MONTH_ATTRIBUTES
      return changesMonth(node, old) || monthsAttribute(old)
        ? { ...old, attrs: copyValues(old.attrs, (node.type === old.type ? node : old).attrs, names) }
        : old
    })
    return {
      ...createChange(this.texts.base, { from, to }),
      move: firstIds(from),
      places: [this.placeOf(run)],
    }
  }

  private insertion(to: Body): StoredChange {
    const place = this.placeOf(to)
    return { version: 1, cell: null, after: place.above, move: [], places: [place], from: [], to: [...to] }
  }

  /** The changes of these groups, in the order of the wanted text. */
  changes(groups: readonly ChangedGroup[]): StoredChange[] {
    const { base, wanted, original } = this.texts
    const blocks = (body: Body, test: (group: ChangedGroup) => boolean): Body => {
      const chosen = new Set(groups.filter(test).flatMap(({ from, to }) => [...from, ...to]))
      return body.filter((node) => chosen.has(node))
    }
    const movesWith: Link = (previous, node) =>
      adjoins(wanted, (one) => original.has(one))(previous, node) &&
      adjoins(base, (one) => this.kept.has(one))(this.oldOf(previous), this.oldOf(node))
    const byBlock = new Map<Node | undefined, StoredChange[]>()
    const add = (node: Node | undefined, ...changes: StoredChange[]): unknown =>
      byBlock.set(node, [...(byBlock.get(node) ?? []), ...changes])
    for (const run of runsOf(
      blocks(wanted, this.isSingle).filter((node) => this.moved.has(node)),
      movesWith,
    ))
      add(run[0], this.move(run))
    for (const group of groups) if (group.from[0] && group.to[0]) add(group.to[0], ...this.edits(group))
    for (const run of runsOf(
      blocks(wanted, ({ from }) => from.length === 0),
      adjoins(wanted),
    ))
      add(run[0], this.insertion(run))
    for (const from of runsOf(
      blocks(base, ({ to }) => to.length === 0),
      adjoins(base),
    )) {
      const above = base.slice(0, base.indexOf(at(from, 0))).findLast((node) => this.kept.has(node))
      add(above && wanted.find((node) => original.get(node) === above), createChange(base, { from, to: [] }))
    }
    return [undefined, ...wanted].flatMap((node) => byBlock.get(node) ?? [])
  }
}

/** Typed numbers that only follow from another change are no change. A `selection` leaves out all other differences. */
export function changesBetween(
  base: Body,
  wanted: Body,
  selection?: ChangeSelection,
  likelyMoved?: readonly string[],
): StoredChange[] {
  const texts = compare(base, wanted)
  if (selection === undefined) {
    const division = new Division(texts, findMoved(texts, likelyMoved), selection)
    return verifyDivision(texts, texts.wanted.filter(division.isSettled), (groups) =>
      division.changes(groups),
    )
  }
  const isNamed = (node: Node, ids: readonly string[]): boolean =>
    hasId(node, ids) || hasId(wanted[texts.wanted.indexOf(node)], ids)
  const groups = texts.groups.filter(({ from, to }) =>
    [...from, ...to].some((node) => isNamed(node, selection.blocks)),
  )
  const moved = groups
    .flatMap(({ to }) => to)
    .filter(
      (node) =>
        texts.original.has(node) &&
        (isNamed(node, selection.moved) || changesMonth(node, texts.original.get(node))),
    )
  return new Division(texts, moved, selection).changes(groups)
}
