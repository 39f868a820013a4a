/**
 * The one reader of WordprocessingML content, for import, Word review and verification: document.xml, headers, footers
 * and notes. It is our own, because mammoth drops the list numbers that give a plan its outline.
 */
import { CELL_COLUMNS } from '#shared/plan/blocks/block.ts'
import { UnreadableFile } from '../decode.ts'
import { MAX_PARAGRAPHS } from '../importLimit.ts'
import {
  type WordBodyTree,
  type BodyBlock,
  type BodyTable,
  type TrackedChange,
  isTrackedDeletion,
  join,
  type WordParagraph,
  type ParagraphPiece,
} from './bodyTree.ts'
import { readIndent } from './indent.ts'
import { parseJustification } from './justification.ts'
import { RunLooks } from './looks.ts'
import { readGridElement, readSection, widthAttribute } from './pageLayout.ts'
import type { Pictures } from './pictures.ts'
import { characterOf, COMMENT_EDGES, OBJECTS } from './runContent.ts'
import type { Styles } from './styles.ts'
import { type WordElement, visitXml } from './xml.ts'

export type BodyOptions = { styles?: Styles; links?: ReadonlyMap<string, string>; pictures?: Pictures }

/** With the blank ones, and those of a table at its own limit. */
const MAX_WORD_PARAGRAPHS = 2 * MAX_PARAGRAPHS
const MAX_PIECES = 10 * MAX_PARAGRAPHS

const TRACKED = new Set(['ins', 'del', 'moveTo', 'moveFrom', 'cellIns', 'cellDel', 'cellMerge'])

/** The body, a cell or a text box. `joined` is a paragraph whose mark is deleted, so it runs into the next. */
type Frame = {
  blocks: BodyBlock[]
  table?: BodyTable
  open?: WordParagraph
  joined?: WordParagraph
  isBoxed: boolean
}
/** `changes` are those around the element's content. `found` is how many pieces there were before it. */
type Open = { name: string; changes: readonly TrackedChange[]; found: number; isRemoved: boolean }

const countOf = (value = ''): number => Math.min(Math.max(0, Math.trunc(Number(value)) || 0), CELL_COLUMNS)

class BodyReader {
  readonly body: WordBodyTree = { blocks: [], paragraphs: [], sections: [], isTracked: false }
  private readonly looks: RunLooks
  private readonly pictures: Pictures | undefined
  private readonly path: Open[] = []
  private readonly outer: Frame[] = []
  private frame: Frame = { blocks: this.body.blocks, isBoxed: false }
  /** What is between two paragraphs belongs to the second. */
  private waiting: ParagraphPiece[] = []
  private found = 0
  private skipped = 0
  private object: { text: string } | null = null

  constructor({ links = new Map(), styles, pictures }: BodyOptions) {
    this.looks = new RunLooks(links, styles)
    this.pictures = pictures
  }

  private add(piece: ParagraphPiece): void {
    const pieces = this.frame.open?.pieces ?? this.waiting
    pieces.push(piece)
    if (++this.found > MAX_PIECES) throw new UnreadableFile('too-long')
  }

  private write(text: string): void {
    const { looks } = this
    const changes = this.path.at(-1)?.changes ?? []
    const piece = { kind: 'text' as const, text, looks: looks.now(), ...looks.display(), changes }
    if (this.frame.open) this.frame.open.hasText ||= !isTrackedDeletion(piece)
    this.add(piece)
  }

  private append(paragraph: WordParagraph, isKept: boolean): void {
    if (this.body.paragraphs.push(paragraph) > MAX_WORD_PARAGRAPHS) throw new UnreadableFile('too-long')
    if (isKept) this.frame.blocks.push(paragraph)
  }

  private flush(): void {
    const { joined } = this.frame
    if (joined) this.append(joined, joined.hasText || joined.pieces.some(({ kind }) => kind === 'picture'))
    delete this.frame.joined
  }

  private enter(blocks: BodyBlock[], isBoxed: boolean): void {
    this.outer.push(this.frame)
    this.frame = { blocks, isBoxed }
  }

  private track(name: string, author = ''): void {
    this.body.isTracked = true
    const change = { author, deletes: /del|From/iu.test(name), isMove: name.startsWith('move') }
    const [parent, grandparent] = [this.path.at(-2)?.name, this.path.at(-3)?.name]
    // Inside the properties of a row, a cell or a paragraph's mark, the change is that of their owner.
    const depth = parent === 'trPr' || parent === 'tcPr' ? 3 : grandparent === 'pPr' ? 4 : 1
    const owner = this.path.at(-depth)
    if (owner === undefined || (depth > 1 && !change.deletes)) return
    owner.isRemoved = change.deletes
    if (depth < 4) owner.changes = [...owner.changes, change]
  }

  private readProperty({ name, attributes }: WordElement, parent: string | undefined): void {
    const value = attributes['val']
    const { open } = this.frame
    const isInCell = parent === 'tcPr' || parent === 'tc'
    const row = (isInCell ? this.outer.at(-1) : this.frame)?.table?.rows.at(-1)
    const cell = isInCell ? row?.cells.at(-1) : undefined
    if (open && (parent === 'pPr' || parent === 'numPr')) {
      if (name === 'pStyle') open.style = value ?? null
      else if (name === 'jc') open.align = parseJustification(value)
      else if (name === 'ind') open.indent = readIndent(attributes)
      else if (name === 'pageBreakBefore') open.startsPage = !/^(?:0|false|off)$/u.test(value ?? '')
      else if (name === 'ilvl') open.number.level = Number(value)
      else if (name === 'numId' && value !== undefined) open.number.list = value
    } else if (cell) {
      if (name === 'gridSpan') cell.columns = countOf(value) || 1
      else if (name === 'tcW' && attributes['type'] !== 'auto') cell.width = widthAttribute(attributes)
      else if (name === 'vMerge') cell.isBelow = value !== 'restart'
      else if (name === 'cellMerge') cell.isBelow = attributes['vMerge'] === 'cont'
      else if (name === 'hMerge') cell.isBehind = value !== 'restart'
    } else if (row && name === 'gridBefore') row.before = countOf(value)
  }

  private readContent(element: WordElement, parent: string | undefined): void {
    const { name, attributes } = element
    const { frame } = this
    const character = parent === 'r' || name === 'symEx' ? characterOf(element) : undefined
    const edge = COMMENT_EDGES.get(name)
    if (name === 'br' && /^(?:page|column)$/u.test(attributes['type'] ?? ''))
      this.add({ kind: 'pageBreak', isColumn: attributes['type'] === 'column' })
    else if (character !== undefined) {
      if (character === null) this.add({ kind: 'object', omitted: 'symbol', text: '' })
      this.write(character ?? '□')
    } else if (edge) this.add({ kind: 'comment', id: attributes['id'] ?? '', edge })
    else if (name === 'p') {
      const pieces = this.waiting.splice(0)
      frame.open = {
        kind: 'paragraph',
        style: null,
        number: {},
        align: null,
        pieces,
        boxes: [],
        isBoxed: frame.isBoxed,
        hasText: false,
      }
    } else if (name === 'txbxContent') this.enter(frame.open?.boxes ?? frame.blocks, true)
    else if (name === 'tbl') {
      this.flush()
      frame.table = { kind: 'table', rows: [], grid: [], isFixed: false }
    } else if (name === 'tr') frame.table?.rows.push({ before: 0, cells: [] })
    else if (name === 'tc') {
      const cell = { blocks: [], columns: 1, isBelow: false, isBehind: false }
      frame.table?.rows.at(-1)?.cells.push(cell)
      this.enter(cell.blocks, frame.isBoxed)
    } else this.readProperty(element, parent)
  }

  open(element: WordElement): void {
    const { name, attributes } = element
    const parent = this.path.at(-1)
    const omitted = OBJECTS.get(name)
    // Of the alternatives (ECMA-376 part 3), the first that gives any content counts.
    const isRepeat = parent?.name === 'AlternateContent' && parent.found < this.found
    if (this.skipped > 0) {
      this.skipped++
      return
    }
    if (isRepeat || omitted || name.endsWith('Change')) {
      const object = omitted && { kind: 'object' as const, omitted, text: '' }
      if (object && !parent?.changes.some(({ deletes }) => deletes)) this.add(object)
      this.object = object ?? null
      this.skipped++
      return
    }
    this.path.push({ name, changes: parent?.changes ?? [], found: this.found, isRemoved: false })
    this.looks.open(element)
    this.pictures?.open(element)
    if (TRACKED.has(name)) this.track(name, attributes['author'])
    if (this.frame.table) readGridElement(this.frame.table, element)
    if (this.outer.length === 0) readSection(this.body, element, parent?.name)
    this.readContent(element, parent?.name)
  }

  private closeParagraph(isRemoved: boolean): void {
    const { open, joined } = this.frame
    if (open === undefined) return
    const whole = joined && join(joined, open)
    delete this.frame.open
    delete this.frame.joined
    if (isRemoved) this.frame.joined = whole ?? open
    else this.append(whole ?? open, true)
  }

  close(name: string): void {
    if (this.skipped > 0) {
      this.skipped--
      return
    }
    const { isRemoved = false, changes = [] } = this.path.pop() ?? {}
    const { table } = this.frame
    this.looks.close(name)
    if (name === 'pic' || name === 'imagedata') {
      const isGone = changes.some(({ deletes }) => deletes)
      const image = this.pictures?.close(name, !isGone && this.looks.display().omitted === null) ?? null
      if (!isGone) this.add({ kind: 'picture', image })
    } else if (name === 'p') this.closeParagraph(isRemoved)
    else if (name === 'tc' || name === 'txbxContent') {
      this.flush()
      this.frame = this.outer.pop() ?? this.frame
      if (isRemoved) this.frame.table?.rows.at(-1)?.cells.pop()
    } else if (name === 'tr' && (isRemoved || table?.rows.at(-1)?.cells.length === 0)) table?.rows.pop()
    else if (name === 'tbl' && table !== undefined) {
      if (table.rows.length > 0) this.frame.blocks.push(table)
      delete this.frame.table
    }
    if (this.path.length > 0) return
    this.flush()
    this.body.paragraphs.at(-1)?.pieces.push(...this.waiting.slice(0, 1_000))
  }

  text(text: string): void {
    const name = this.path.at(-1)?.name
    if (this.skipped > 0) {
      if (this.object) this.object.text += text
    } else if (name === 'instrText') this.looks.code(text)
    else if (name === 't' || name === 'delText') this.write(text)
  }
}

/** Throws UnreadableFile. */
export function readBody(xml: string, options: BodyOptions = {}): WordBodyTree {
  const reader = new BodyReader(options)
  visitXml(xml, {
    open: (element) => reader.open(element),
    close: (name) => reader.close(name),
    text: (text) => reader.text(text),
  })
  return reader.body
}
