/** Turns blocks back into lines of text, and asks the importer's line reader what those lines are. */
import type { Block, HeadingLevel } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { BlockLabel } from '#shared/plan/numbering/numbering.ts'
import { joinRecords, type NewBlock } from '../reader/entries.ts'
import { decideRows, LineReader } from '../reader/lines.ts'
import { joinTimeLines } from '../reader/values.ts'
import { type SourceLine, splitLines, TABLE, UNFINISHED } from '../reader/text.ts'

/** What the editor knows about a line that its author has just typed. */
export type NewLine = {
  /** The number or dash that Enter supplied; '' if there is none, or she typed it herself. */
  supplied: string
  /** She ended the list or the month above with a second Enter. */
  endsList?: boolean
  /** It was already a goal or an item when she started on it, as in a template. */
  keepsKind?: boolean
  /** She pasted or dropped words into it. */
  isPasted?: boolean
  /** She is still typing it, so its words are not read. */
  isUnfinished?: boolean
}

/** A block as text: `lead + heading + marker + words`. Without `line`, it is only context. */
export type TypedPart = {
  block: Block
  line: NewLine | undefined
  lead: string
  heading: string
  marker: string
  words: string
  /** The length of a supplied marker in a paragraph's text. */
  skip: number
  isListed?: boolean
}

/** Offsets in the joined text, without the lead. */
export type JoinedRange = { start: number; end: number }
export type ReadBlock = NewBlock & JoinedRange
/** `read` has the blocks that the reader made of any of the part's characters. */
export type ReadTypedPart = TypedPart & JoinedRange & { read: ReadBlock[]; isClosing: boolean }

/** Enter costs the same in a plan of any length: further from a new line, only headings above it are context. */
const CONTEXT_BLOCKS = 60

export const isEntry = ({ kind }: NewBlock): boolean => kind === 'goal' || kind === 'monthlyItem'

export function typedPartsOf(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
  lines: ReadonlyMap<BlockId, NewLine>,
): TypedPart[] {
  const from = blocks.findIndex(({ id }) => lines.has(id)) - CONTEXT_BLOCKS
  const to = blocks.findLastIndex(({ id }) => lines.has(id)) + CONTEXT_BLOCKS
  const parts: TypedPart[] = []
  let isAfterBlank = false
  for (const [index, block] of blocks.slice(0, to).entries()) {
    const above = parts.at(-1)
    if ((index < from && (block.level ?? 2) > 1) || (block.cell && above?.block.cell)) continue
    // A line that was split into blocks is read again whole, or not at all.
    const line = block.lead === '' && !above?.line ? undefined : lines.get(block.id)
    const skip = block.kind === 'paragraph' ? (line?.supplied.length ?? 0) : 0
    const text = block.cell ? TABLE : block.text.slice(skip)
    if (text.trim() === '' && !isEntry(block) && !line?.isUnfinished) {
      isAfterBlank = true
      continue
    }
    const isInline = line !== undefined && block.lead === ''
    parts.push({
      block,
      line,
      lead: isAfterBlank || line?.endsList ? '\n\n' : isInline ? '' : '\n',
      heading: labels[index]?.monthHeading ?? '',
      marker: labels[index]?.number || block.text.slice(0, skip),
      words: line?.isUnfinished || text.trim() === '' ? UNFINISHED : text,
      skip,
    })
    isAfterBlank = false
  }
  return parts
}

/** The lines of the parts. Context keeps its kind: a heading is marked as one, and a paragraph opens no month. */
function linesOf(parts: readonly ReadTypedPart[]): {
  lines: SourceLine[]
  marked: Map<number, HeadingLevel>
} {
  const source = parts.map(({ lead, heading, marker, words }) => lead + heading + marker + words).join('')
  const marked = new Map<number, HeadingLevel>()
  let offset = 0
  const lines = splitLines(source).lines.map((line): SourceLine => {
    const start = offset + line.lead.length
    offset = start + line.text.length
    const index = parts.findIndex(({ end }) => end > start)
    const [part, next] = [parts[index], parts[index + 1]]
    if (part === undefined) return line
    if (part.line)
      return {
        ...line,
        isListed: part.isListed === true,
        endsMonth: part.line.endsList === true && start === part.start,
      }
    if (part.block.level !== undefined) marked.set(line.sourceLine, part.block.level)
    // A remark between two tasks of a month does not end it.
    const isInMonth = Boolean(next?.block.months?.length) && next?.heading === ''
    const kind = part.block.kind === 'heading' || isEntry(part.block) ? part.block.kind : 'paragraph'
    return { ...line, kind: kind === 'paragraph' && isInMonth ? 'monthlyItem' : kind }
  })
  return { lines, marked }
}

/** Typed line breaks are meant, so of the importer's repairs only those that join a task and its fields apply. */
export function readTypedParts(parts: readonly TypedPart[]): ReadTypedPart[] {
  let offset = 0
  const advance = (lead: string, text: string): JoinedRange => {
    const start = offset + lead.length
    offset = start + text.length
    return { start, end: offset }
  }
  const placed = parts.map((part): ReadTypedPart => {
    const range = advance(part.lead, part.heading + part.marker + part.words)
    return { ...part, ...range, read: [], isClosing: false }
  })
  const { lines, marked } = linesOf(placed)
  const joined = joinTimeLines(joinRecords(lines))
  const reader = new LineReader(joined, marked).read(decideRows)
  const partsIn = (range: JoinedRange): ReadTypedPart[] =>
    placed.filter(({ start, end }) => start < range.end && range.start < end)
  offset = 0
  for (const block of reader.blocks) {
    const { lead, monthHeading, number, text } = block
    const read = { ...block, ...advance(lead ?? '', (monthHeading ?? '') + (number ?? '') + text) }
    for (const part of partsIn(read)) part.read.push(read)
  }
  offset = 0
  for (const [index, { lead, text }] of joined.entries())
    for (const part of partsIn(advance(lead, text))) if (part.line) part.isClosing = reader.isClosing(index)
  return placed
}
