/** Finds a reviewer's edits by comparing the file with the exported version, so tracking is optional. */
import { DRAFT_MARK, ENDS_IN_DRAFT_MARK } from '#shared/plan/files/draftMark.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { at, type Node, ownText } from '#shared/text/merge/node.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { NODES } from '#shared/text/schema.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import {
  alignTexts,
  changedRanges,
  type UnpairedRange,
  unpairedRanges,
  type Pair,
  splitAfterPunctuation,
} from './align.ts'
import type { Base, Printed, PrintedCell } from './base.ts'
import { AnnexComparison, findAnnex } from './compareAnnex.ts'
import {
  buildBlocks,
  type Builder,
  buildParagraphs,
  buildWordRows,
  monthsOfHeadingLine,
} from './newBlocks.ts'
import { hashId } from './stamp.ts'
import { wordCellText, type WordBlock, type WordBody, type WordCell } from './wordBody.ts'

/** Replaces children `from` to `to` of the base's node at `path`. `authors` is empty if it was not tracked. */
export type ReviewEdit = {
  path: readonly number[]
  from: number
  to: number
  nodes: readonly Node[]
  /** For an edit of some clauses, their block with the edits of all its clauses. */
  reworded?: Node
  authors: string[]
}
/** An edit of generated text, which no suggestion can express. */
export type ManualEdit = { near: Node | undefined; before: string; after: string; authors: string[] }

/** The body or a cell, in the base. */
type Scope = { path: readonly number[]; nodes: readonly Node[]; printed: readonly Printed[] }

const paragraphsOf = (blocks: readonly WordBlock[]): WordBlock[] =>
  blocks.flatMap((block) =>
    block.rows ? block.rows.flat().flatMap((cell) => paragraphsOf(cell.blocks)) : [block],
  )

/** The prefix keeps a one-cell table from equalling a paragraph. */
const keyOf = ({ text, rows }: Printed | WordBlock): string => (rows ? '\0' : '') + text.trim()

const withoutDraftMark = (text: string): string => text.replace(ENDS_IN_DRAFT_MARK, '')

const clauseOffset = (clauses: string[], count: number): number => clauses.slice(0, count).join('').length

type Grid = readonly (readonly (PrintedCell | WordCell)[])[]

const isRectangular = (grid: Grid): boolean => grid.every(({ length }) => length === grid[0]?.length)
const rowTexts = (grid: Grid): string[] => grid.map((cells) => cells.map(wordCellText).join(''))
const columnTexts = (grid: Grid): string[] =>
  (grid[0] ?? []).map((_, column) => grid.map((cells) => wordCellText(at(cells, column))).join(''))

/** Pairs the rows of two versions of a table, and the cells of each pair of rows. */
function pairCells(before: Grid, after: Grid): { rows: Pair; cells: Pair[] }[] {
  const columns =
    isRectangular(before) && isRectangular(after) ? alignTexts(columnTexts(before), columnTexts(after)) : null
  return alignTexts(rowTexts(before), rowTexts(after)).map((rows) => {
    const [old, now] = [at(before, rows[0]), at(after, rows[1])]
    if (old.length === now.length) return { rows, cells: old.map((_, index) => [index, index]) }
    return { rows, cells: columns ?? alignTexts(old.map(wordCellText), now.map(wordCellText)) }
  })
}

export class ReviewComparison {
  readonly edits: ReviewEdit[] = []
  readonly manual: ManualEdit[] = []
  /** For each paragraph of the file, its block of the base, or else an adjacent one. */
  readonly origins = new Map<WordBlock, Node | undefined>()
  /** Undefined if the file has no annex, or no longer has one. */
  readonly annex: AnnexComparison | undefined
  /** The annex's table, as it was printed and as it is in the file. */
  private readonly annexTables = new Set<Printed | WordBlock | undefined>()
  private readonly file: WordBody
  private readonly version: string
  private readonly headingOf: Builder['headingOf']

  /** `body` is the base's with the words that were printed. */
  constructor(
    base: Base,
    body: readonly Node[],
    version: string,
    file: WordBody,
    headingOf: Builder['headingOf'],
  ) {
    this.file = file
    this.version = version
    this.headingOf = headingOf
    const annex = base.paper?.annex
    const table = annex && findAnnex(annex, file.blocks)
    if (annex && table?.rows) {
      this.annex = new AnnexComparison(annex, table.rows, (added, removed) => this.authorsOf(added, removed))
      this.annexTables.add(table).add(base.printed.findLast(({ rows }) => rows))
    }
    this.compareBlocks({ path: [], nodes: body, printed: base.printed }, file.blocks)
  }

  /** New blocks get the same ids in every import of the file. */
  private builder(...seed: unknown[]): Builder {
    const prefix = hashId(this.version, seed)
    let count = 0
    return { headingOf: this.headingOf, newId: () => hashId(prefix, count++) }
  }

  private authorsOf(added: readonly WordBlock[], removed = ''): string[] {
    const [deletion] = this.file.deletions
      .filter(({ text }) => removed.includes(text) && text.length >= Math.min(3, removed.length))
      .sort((a, b) => b.text.length - a.text.length)
    return [
      ...paragraphsOf(added).flatMap(({ revisions }) => revisions),
      ...(deletion ? [deletion] : []),
    ].map(({ author }) => author)
  }

  private compareBlocks(scope: Scope, blocks: readonly WordBlock[]): void {
    const { path, nodes, printed } = scope
    const key = (line: Printed | WordBlock): string => (this.annexTables.has(line) ? '\0\0' : keyOf(line))
    const pairs = alignTexts(printed.map(key), blocks.map(key)).filter(
      ([a, b]) => !at(printed, a).rows === !at(blocks, b).rows,
    )
    for (const [a, b] of pairs) {
      const [line, block] = [at(printed, a), at(blocks, b)]
      const near = nearest(scope, a)
      for (const paragraph of paragraphsOf([block])) this.origins.set(paragraph, near)
      if (line.rows && block.rows && line.index >= 0)
        this.compareTable([...path, line.index], at(nodes, line.index), line.rows, block.rows)
      else if (key(line) !== key(block) && !this.compareText(scope, line, block))
        this.manual.push({ near, before: line.text, after: block.text, authors: this.authorsOf([block]) })
    }
    for (const gap of unpairedRanges(pairs, printed.length, blocks.length)) {
      this.insertBlocks(scope, gap, blocks.slice(...gap.after))
      this.deleteBlocks(scope, gap)
    }
  }

  /** Adds one edit for each run of changed clauses. False if generated text changed. */
  private compareText({ path, nodes }: Scope, printed: Printed, block: WordBlock): boolean {
    const { index, prefix, suffix, numbered } = printed
    const node = nodes[index]
    if (node === undefined) return withoutDraftMark(printed.text) === withoutDraftMark(block.text)
    // The draft mark may be kept, retyped or removed.
    const isMarked = ENDS_IN_DRAFT_MARK.test(suffix)
    const note = isMarked ? '' : suffix
    const own = ownText(node)
    const line = (isMarked ? block.text.replace(DRAFT_MARK, '') : block.text).trim()
    // An automatic number may have been retyped as text.
    const mayBeTyped =
      (numbered || prefix !== '' || node.type === NODES.heading) && !block.numbered && !typedNumber(own)
    const number =
      prefix !== '' && line.startsWith(prefix) ? prefix : mayBeTyped ? (typedNumber(line)?.text ?? '') : ''
    if ((prefix !== '' && number === '') || !line.includes(note)) return false
    const text = line.slice(number.length).replace(note, '').trim()
    const [before, after] = [splitAfterPunctuation(own.trim()), splitAfterPunctuation(text)]
    const [ownStart, start] = [own.indexOf(own.trim()), Math.max(0, block.text.indexOf(text))]
    const reworded = nodeWithText(
      node,
      own.slice(0, ownStart) + text + own.slice(ownStart + own.trim().length),
    )
    for (const gap of changedRanges(before, after)) {
      const [from = 0, to = 0] = gap.after.map((count) => start + clauseOffset(after, count))
      const [head, tail] = gap.before.map((count) => ownStart + clauseOffset(before, count))
      const edited = own.slice(0, head) + after.slice(...gap.after).join('') + own.slice(tail)
      const authors = block.revisions
        .filter((one) => one.from <= to && from <= one.to)
        .map(({ author }) => author)
      this.edits.push({
        path,
        from: index,
        to: index + 1,
        nodes: [nodeWithText(node, edited)],
        reworded,
        authors,
      })
    }
    return true
  }

  private deleteBlocks(scope: Scope, gap: UnpairedRange): void {
    const { path, nodes, printed } = scope
    const lines = printed.slice(...gap.before)
    for (const [place, line] of lines.entries()) {
      if (line.index >= 0 || withoutDraftMark(line.text) === '') continue
      // A month heading disappears with its last item.
      const near = nearest(scope, gap.before[0] + place)
      const months = near?.attrs['months']
      if (
        months === undefined ||
        place === lines.length - 1 ||
        nodes[printed[gap.before[1]]?.index ?? -1]?.attrs['months'] === months
      )
        this.manual.push({ near, before: line.text, after: '', authors: this.authorsOf([], line.text) })
    }
    const own = lines.filter(({ index }) => index >= 0)
    for (const run of splitRuns(own, (next, last) => next.index === last.index + 1)) {
      const from = run[0].index
      // A cell must keep one paragraph.
      const rest = run.length === nodes.length && path.length > 0 ? [nodeWithText(at(nodes, 0), '')] : []
      const authors = this.authorsOf([], wordCellText({ blocks: run }))
      this.edits.push({ path, from, to: from + run.length, nodes: rest, authors })
    }
  }

  private insertBlocks(scope: Scope, gap: UnpairedRange, blocks: WordBlock[]): void {
    if (blocks.length === 0) return
    const { path, nodes, printed } = scope
    const [above, below] = [printed[gap.before[0] - 1], printed[gap.before[0]]]
    const [previous, next] = [nodes[above?.index ?? -1], nodes[below?.index ?? -1]]
    const near = previous ?? nearest(scope, gap.before[0])
    for (const paragraph of paragraphsOf(blocks)) this.origins.set(paragraph, near)
    const isAtEnd = above !== undefined && printed.slice(gap.before[0] - 1).every(({ index }) => index < 0)
    const from = previous
      ? nodes.indexOf(previous) + 1
      : isAtEnd
        ? nodes.length
        : near
          ? nodes.indexOf(near)
          : 0
    const authors = this.authorsOf(blocks)
    const builder = this.builder(path, from, wordCellText({ blocks }))
    if (path.length > 0) {
      const added = buildParagraphs(blocks, builder)
      const blank = printed.length === 0 && near?.type === NODES.paragraph ? near : undefined
      if (blank) added[0] = { ...blank, runs: at(added, 0).runs }
      this.edits.push({ path, from, to: blank ? from + 1 : from, nodes: added, authors })
      return
    }
    const inSchedule = [previous, nearest(scope, gap.before[0])].some(
      (node) => node?.type === NODES.monthlyItem,
    )
    // A heading inside a month would change the month of the items below it.
    const splitsMonth = nodes[printed[gap.before[1]]?.index ?? -1]?.type === NODES.monthlyItem
    if (splitsMonth && blocks.some(({ text }) => monthsOfHeadingLine(text))) {
      this.manual.push({ near, before: '', after: wordCellText({ blocks }), authors })
      return
    }
    const continues =
      previous &&
      (previous.type === NODES.goal || previous.type === NODES.monthlyItem || 'list' in previous.attrs)
    const endsRun = nearest(scope, gap.before[0])?.type !== previous?.type || below === undefined
    const needsNumber = continues
      ? above?.numbered === true && (endsRun || 'list' in previous.attrs)
      : previous !== undefined
    const added = buildBlocks(
      blocks,
      { sibling: continues ? previous : next, needsNumber, inSchedule },
      builder,
    )
    this.edits.push({ path, from, to: from, nodes: added, authors })
  }

  private compareTable(
    path: readonly number[],
    table: Node,
    before: PrintedCell[][],
    after: WordCell[][],
  ): void {
    const pairs = pairCells(before, after)
    const existing = new Map<WordCell, Node>()
    let isReshaped = false
    for (const {
      rows: [a, b],
      cells,
    } of pairs) {
      isReshaped ||= at(before, a).length !== at(after, b).length
      for (const [c, d] of cells) {
        const [old, cell] = [at(at(before, a), c), at(at(after, b), d)]
        const node = table.children[a]?.children[old.index]
        isReshaped ||=
          old.continues !== cell.continues || (!node && !cell.continues && cell.blocks.length > 0)
        if (!node || cell.continues) continue
        existing.set(cell, node)
        this.compareBlocks(
          { path: [...path, a, old.index], nodes: node.children, printed: old.blocks },
          cell.blocks,
        )
      }
    }
    let gaps = unpairedRanges(
      pairs.map(({ rows }) => rows),
      before.length,
      after.length,
    )
    // Columns and merged cells affect several rows, so they change the table's shape in one edit.
    if (isReshaped || (gaps.length > 0 && [...before, ...after].flat().some(({ continues }) => continues)))
      gaps = [{ before: [0, before.length], after: [0, after.length] }]
    for (const gap of gaps) {
      const [from, to] = gap.before
      const rows = after.slice(...gap.after)
      const added = rows.flat().flatMap((cell) => (existing.has(cell) ? [] : cell.blocks))
      const nodes = buildWordRows(rows, this.builder(path, from, wordCellText({ blocks: added })), (cell) =>
        existing.get(cell),
      )
      const authors = this.authorsOf(added, before.slice(from, to).flat().map(wordCellText).join('\n'))
      this.edits.push({ path, from, to, nodes, authors })
    }
  }
}

/** The node of the first printed line from `place` on that has one, or else the last node. */
function nearest({ nodes, printed }: Scope, place: number): Node | undefined {
  while (printed[place]?.index === -1) place++
  return nodes.at(printed[place]?.index ?? -1)
}
