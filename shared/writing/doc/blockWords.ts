/** Edits a block's words by offsets in `Block.text`. A cell or a list item has them in several paragraphs. */
import type { BlockId } from '#shared/plan/ids.ts'
import { READ_AS, type ReadAs } from '#shared/plan/readAs.ts'
import { decodeMarks, encodeMarks } from '#shared/text/merge/marks.ts'
import { appendRun, at, createNode, HARD_BREAK, type Run } from '#shared/text/merge/node.ts'
import { holdsWords } from '#shared/text/passages.ts'
import { NODES } from '#shared/text/schema.ts'
import { attach, detach, type Element, elementOf, indexOf, isList, parentOf } from './editableTree.ts'

const BREAK: Run = { text: '\n', marks: HARD_BREAK }

const lengthOf = (runs: readonly Run[]): number => runs.reduce((sum, { text }) => sum + text.length, 0)

function slice(runs: readonly Run[], from: number, to = Infinity): Run[] {
  let offset = 0
  return runs.flatMap(({ text, marks }) => {
    const part = text.slice(Math.max(0, from - offset), Math.max(0, to - offset))
    offset += text.length
    return part === '' ? [] : { text: part, marks }
  })
}

function joined(runs: readonly Run[]): Run[] {
  const all: Run[] = []
  for (const { text, marks } of runs) appendRun(all, text, marks)
  return all
}

export const runsOf = (text: string, marks = ''): Run[] =>
  text.split(/(\n)/u).flatMap((part) => (part === '' ? [] : part === '\n' ? BREAK : { text: part, marks }))

const paragraphsIn = (element: Element): Element[] =>
  holdsWords(element.type) ? [element] : element.children.flatMap(paragraphsIn)

export class BlockWords {
  private readonly isCell: boolean
  private readonly newId: () => BlockId
  /** The paragraphs that `Block.text` joins, which leaves out the empty ones of a cell. */
  private readonly lines: Element[]

  constructor(block: Element, newId: () => BlockId) {
    const isItem = block.type === NODES.listItem
    this.isCell = !isItem && !holdsWords(block.type)
    this.newId = newId
    const all = isItem
      ? block.children.filter((one) => !isList(one)).flatMap(paragraphsIn)
      : paragraphsIn(block)
    const counted = all.filter(({ runs }) => isItem || runs.length > 0)
    this.lines = counted.length > 0 ? counted : all.slice(0, 1)
    if (this.lines.length > 0) return
    // A merge can leave a cell without a line.
    this.lines = [elementOf(createNode(NODES.paragraph, { id: newId() }))]
    attach(block, 0, this.lines)
  }

  slice(from: number, to: number): Run[] {
    const runs = this.lines.flatMap(({ runs: own }, index) => (index === 0 ? own : [BREAK, ...own]))
    return slice(runs, from, to)
  }

  /** New words take the formats of the first character that they replace, or else of the one before them. */
  edit(from: number, to: number, text: string): void {
    const marksAt = (offset: number): Record<string, unknown> =>
      decodeMarks(this.slice(offset, offset + 1)[0]?.marks ?? '')
    const { strike: _strike, ...marks } = marksAt(to > from ? from : Math.max(0, from - 1))
    // A link and a marked entry do not grow at their ends.
    for (const name of to > from ? [] : ['link', READ_AS])
      if (from === 0 || JSON.stringify(marksAt(from)[name]) !== JSON.stringify(marks[name]))
        delete marks[name]
    this.splice(from, to, runsOf(text, encodeMarks(marks)))
  }

  mark(from: number, to: number, readAs: ReadAs): void {
    const marked = (run: Run): Run =>
      run.marks === HARD_BREAK ? run : { ...run, marks: encodeMarks({ ...decodeMarks(run.marks), readAs }) }
    let start = 0
    for (const line of this.lines) {
      const { runs } = line
      const [own, end] = [from - start, to - start]
      line.runs = joined([...slice(runs, 0, own), ...slice(runs, own, end).map(marked), ...slice(runs, end)])
      start += lengthOf(runs) + 1
    }
  }

  /** In a cell, a line break in `runs` starts a paragraph. */
  splice(from: number, to: number, runs: readonly Run[]): void {
    const [start, end] = [this.locate(from), this.locate(to)]
    const first = at(this.lines, start.line)
    const parts: Run[][] = [slice(first.runs, 0, start.offset)]
    for (const run of runs)
      if (this.isCell && run.marks === HARD_BREAK) parts.push([])
      else parts.at(-1)?.push(run)
    parts.at(-1)?.push(...slice(at(this.lines, end.line).runs, end.offset))
    const [own = [], ...later] = parts.map(joined)
    const added = later.map((line) =>
      elementOf({ ...createNode(first.type, { ...first.attrs, id: this.newId() }), runs: line }),
    )
    first.runs = own
    for (const gone of this.lines.splice(start.line + 1, end.line - start.line, ...added)) detach(gone)
    if (added.length > 0) attach(parentOf(first), indexOf(first) + 1, added)
  }

  private locate(offset: number): { line: number; offset: number } {
    let rest = offset
    for (const [line, { runs }] of this.lines.entries()) {
      if (rest <= lengthOf(runs)) return { line, offset: rest }
      rest -= lengthOf(runs) + 1
    }
    throw new RangeError(`The block has no offset ${offset}`)
  }
}
