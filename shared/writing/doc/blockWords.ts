/** Edits a block's words by offsets in `Block.text`. A cell or a list item has them in several paragraphs. */
import type { BlockId } from '#shared/plan/ids.ts'
import { READ_AS, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import { sharedEnd, sharedStart } from '#shared/text/sharedEnds.ts'
import { decodeMarks, encodeMarks } from '#shared/text/merge/marks.ts'
import { at, HARD_BREAK } from '#shared/text/merge/node.ts'
import { firstUnits, holdsWords, lastUnits } from '#shared/text/passages.ts'
import { NODES } from '#shared/text/schema.ts'
import { type Character, charactersOf, charactersText, withoutOrigin } from './characters.ts'
import { attach, detach, EditableElement, indexOf, isList, parentElement } from './editableTree.ts'

const paragraphsIn = (element: EditableElement): EditableElement[] =>
  holdsWords(element.type) ? [element] : element.children.flatMap(paragraphsIn)

/** How many units both texts have at their start and at their end, without half of a surrogate pair. */
function sharedEnds(old: string, text: string): [start: number, end: number] {
  const start = firstUnits(old, sharedStart(old, text)).length
  const end = sharedEnd(old.slice(start), text.slice(start))
  return [start, lastUnits(old, end).length]
}

export class BlockWords {
  private readonly isCell: boolean
  private readonly newId: () => BlockId
  /** The paragraphs that `Block.text` joins, which leaves out the empty ones of a cell. */
  private readonly lines: EditableElement[]

  constructor(block: EditableElement, newId: () => BlockId) {
    const isItem = block.type === NODES.listItem
    this.isCell = !isItem && !holdsWords(block.type)
    this.newId = newId
    const all = isItem
      ? block.children.filter((one) => !isList(one)).flatMap(paragraphsIn)
      : paragraphsIn(block)
    const counted = all.filter(({ characters }) => isItem || characters.length > 0)
    this.lines = counted.length > 0 ? counted : all.slice(0, 1)
    if (this.lines.length > 0) return
    // A merge can leave a cell without a line.
    this.lines = [EditableElement.paragraph({ id: newId() }, [])]
    attach(block, 0, this.lines)
  }

  /** A copy of some words, with their formats. */
  slice(from: number, to: number): Character[] {
    return this.lines
      .flatMap(({ characters }, index) => (index === 0 ? characters : [...charactersOf('\n'), ...characters]))
      .slice(from, to)
      .map(withoutOrigin)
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
    // What the old and the new words share at their ends stays, with the comments on it.
    const [start, end] = sharedEnds(charactersText(this.slice(from, to)), text)
    const encoded = encodeMarks(marks)
    this.format(from, to, () => encoded)
    this.splice(from + start, to - end, charactersOf(text.slice(start, text.length - end), encoded))
  }

  mark(from: number, to: number, readAs: ReadAs): void {
    this.format(from, to, (marks) => encodeMarks({ ...decodeMarks(marks), readAs }))
  }

  /** In a cell, a line break in `words` starts a paragraph. */
  splice(from: number, to: number, words: readonly Character[]): void {
    const [start, end] = [this.locate(from), this.locate(to)]
    const [first, last] = [at(this.lines, start.line), at(this.lines, end.line)]
    // Deleting whole lines leaves the next one as it is, with its id and the comments on it.
    if (words.length === 0 && start.offset + end.offset === 0 && first !== last) {
      for (const gone of this.lines.splice(start.line, end.line - start.line)) detach(gone)
      return
    }
    const parts = [first.characters.slice(0, start.offset)]
    for (const character of words)
      if (this.isCell && character.marks === HARD_BREAK) parts.push([])
      else parts.at(-1)?.push(character)
    parts.at(-1)?.push(...last.characters.slice(end.offset))
    const [own = [], ...later] = parts
    const added = later.map((line) =>
      EditableElement.paragraph({ ...first.attrs, id: this.newId() }, line, first.type),
    )
    first.characters = own
    for (const gone of this.lines.splice(start.line + 1, end.line - start.line, ...added)) detach(gone)
    if (added.length > 0) attach(parentElement(first), indexOf(first) + 1, added)
  }

  private format(from: number, to: number, change: (marks: string) => string): void {
    let start = 0
    for (const { characters } of this.lines) {
      for (const one of characters.slice(Math.max(0, from - start), Math.max(0, to - start)))
        if (one.marks !== HARD_BREAK) one.marks = change(one.marks)
      start += characters.length + 1
    }
  }

  private locate(offset: number): { line: number; offset: number } {
    let rest = offset
    for (const [line, { characters }] of this.lines.entries()) {
      if (rest <= characters.length) return { line, offset: rest }
      rest -= characters.length + 1
    }
    throw new RangeError(`The block has no offset ${offset}`)
  }
}
