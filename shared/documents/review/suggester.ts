/** Expresses the difference between a plan and the text that somebody wants as suggestions. */
import { describe, type Patch } from '#shared/text/merge/conflict.ts'
import { at, isImage, type Node, ownText, sameList, textOf } from '#shared/text/merge/node.ts'
import { patchText } from '#shared/text/merge/patchText.ts'
import { plainNodes } from '#shared/text/merge/plainPatch.ts'
import { NODES } from '#shared/text/schema.ts'
import { changedRanges, splitClauses } from './align.ts'
import { type CurrentText, leavesOf } from './currentText.ts'
import { type Change, descendantsOf, findChanges, spanOf, unnumberedText } from './draftChanges.ts'
import { precedingIds, type Suggested, wordingOf } from './suggest.ts'

export type Content = Suggested['content']

const cellsOf = (table: Node): Node[] => table.children.flatMap(({ children }) => children)

/** Whether two tables have the same cells in the same places. */
const sameGrid = (a: Node, b: Node): boolean =>
  a.type === NODES.table &&
  sameList(a.children, b.children, (x, y) =>
    sameList(
      x.children,
      y.children,
      ({ attrs }, other) => 'id' in attrs && attrs['id'] === other.attrs['id'],
    ),
  )

export class Suggester {
  private readonly current: CurrentText
  private readonly wanted: readonly Node[]
  private readonly changes: readonly Change[]
  private readonly passages: ReadonlyMap<Node | undefined, number>
  private readonly keptFiles: ReadonlySet<unknown>
  private readonly reached: ReadonlySet<string> | undefined

  /**
   * Without `reached`, typed numbers are left to acceptance, which counts their list again. With it, they are
   * suggested as they stand, and only those texts are suggested as wordings: other blocks are replaced whole.
   */
  constructor(current: CurrentText, wanted: readonly Node[], seed: string, reached?: ReadonlySet<string>) {
    const { blocks, changes } = findChanges(current.body, wanted, seed)
    this.current = current
    this.reached = reached
    this.wanted = blocks
    this.changes = changes
    this.passages = new Map(current.leaves.map(({ node }, passage) => [node, passage]))
    this.keptFiles = new Set(descendantsOf(wanted).map(({ attrs }) => attrs['file']))
  }

  /** One suggestion for each change. */
  separately(): Content[] {
    return this.changes.flatMap((change) => {
      if (!change.isPair) return this.replace(change)
      const [old, now] = [at(this.current.body, change.before[0]), at(this.wanted, change.after[0])]
      if (textOf(old) === textOf(now)) return []
      if (!sameGrid(old, now)) return this.reword([old], [now]) ?? this.replace(change)
      const cells = cellsOf(now)
      return cellsOf(old).flatMap((cell, index) => {
        const [from, to] = [cell.children, at(cells, index).children]
        const place = { cell: String(cell.attrs['id']), after: [] }
        return this.reword(from, to) ?? this.patch(place, from, to, leavesOf([cell, old])[0]?.node)
      })
    })
  }

  /** One suggestion from the first change to the last. */
  together(): Content[] {
    const changed = this.changes.filter(
      ({ before, after, isPair }) =>
        !isPair || describe(this.current.body.slice(...before)) !== describe(this.wanted.slice(...after)),
    )
    const [first, last] = [changed[0], changed.at(-1)]
    return first && last ? this.replace(spanOf(first, last)) : []
  }

  /** A wording for each run of changed clauses; null if wordings cannot express the change. */
  private reword(from: readonly Node[], to: readonly Node[]): Content[] | null {
    if (from.length !== to.length) return null
    const wordings = from.flatMap((old, index) => {
      const [now, passage] = [at(to, index), this.passages.get(old)]
      if (textOf(old) === textOf(now)) return []
      if (passage === undefined || now.children.length > 0 || this.reached?.has(ownText(now)) === false)
        return [null]
      if (!this.reached && unnumberedText(old) === unnumberedText(now)) return []
      const [before, after] = [splitClauses(ownText(old)), splitClauses(ownText(now))]
      return changedRanges(before, after).map(({ before: [start, end], after: range }) => {
        const edited = before.toSpliced(start, end - start, ...after.slice(...range))
        return wordingOf(this.current, passage, edited.join(''))
      })
    })
    return wordings.every((wording) => wording !== null) ? wordings : null
  }

  private replace({ before, after }: Change): Content[] {
    const { body } = this.current
    const [above, from] = [body.slice(0, before[0]), body.slice(...before)]
    const near = leavesOf(from)[0] ?? leavesOf(above).at(-1)
    return this.patch(
      { cell: null, after: precedingIds(above) },
      from,
      this.wanted.slice(...after),
      near?.node,
    )
  }

  /** Nothing if its redline would be blank. An image that was moved stays where it is. */
  private patch(
    place: Pick<Patch, 'cell' | 'after'>,
    from: readonly Node[],
    to: readonly Node[],
    near: Node | undefined,
  ): Content[] {
    const isDeleted = (node: Node): boolean => isImage(node) && !this.keptFiles.has(node.attrs['file'])
    const patch: Patch = {
      version: 1,
      ...place,
      move: [],
      from: from.flatMap((node) =>
        isDeleted(node) ? { type: node.type, attrs: node.attrs, runs: [], children: [] } : plainNodes([node]),
      ),
      to: plainNodes(to),
      ...(this.reached && { keepsNumbers: true }),
    }
    const { before, after } = patchText(patch)
    if (before.trim() === after.trim()) return []
    return [{ anchor: this.current.anchorNear(this.passages.get(near) ?? 0), patch }]
  }
}
