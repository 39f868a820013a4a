/** Makes newly typed lines the blocks that an import would make of them (RULES T11). */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { keepNumbers } from '#shared/plan/numbering/keepNumbers.ts'
import { type BlockLabel, printNumber, sameRun, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { startsWithTime } from '../reader/lines.ts'
import { UNFINISHED } from '../reader/text.ts'
import { endsList, readWithMarkers } from './markers.ts'
import { monthsAlone } from './opening.ts'
import {
  isEntry,
  type NewLine,
  typedPartsOf,
  type JoinedRange,
  type ReadBlock,
  type ReadTypedPart,
} from './parts.ts'

/** The range is that of the block's text in the joined text of its revision's parts. */
export type RevisedBlock = JoinedRange & { block: Block; line: NewLine }
/** Consecutive new lines, and the blocks that they are. A month and its first task are two lines and one block. */
export type Revision = { parts: ReadTypedPart[]; blocks: RevisedBlock[] }

type Text = { front: Front; blocks: readonly Block[]; labels: readonly BlockLabel[] }

/** A line that continues existing goals or items is one of them, unless it ends their list. */
function keepKinds(parts: readonly ReadTypedPart[]): void {
  let isAboveKept = false
  for (const [index, part] of parts.entries()) {
    const { block, line, heading, marker, words, start, end, read } = part
    const above = parts[index - 1]
    const continuesGoals = words === UNFINISHED && marker !== '' && above?.read.at(-1)?.kind === 'goal'
    const isKept: boolean =
      isEntry(block) &&
      (line?.keepsKind === true || continuesGoals || (isAboveKept && sameRun(above?.block, block))) &&
      !endsList(part, above)
    isAboveKept = !line || isKept
    const isAlike = read.every(
      ({ kind, months }) => kind === block.kind && months?.join() === block.months?.join(),
    )
    if (!line || !isKept || isAlike || read.some((one) => one.start < start || one.end > end)) continue
    const number = marker || listMarker(words)
    const text = (marker + words).slice(number.length)
    part.read = [
      {
        ...block,
        row: block.kind === 'goal' ? 'goal' : 'task',
        ...(block.months && { monthHeading: heading }),
        number,
        text,
        start,
        end,
      },
    ]
  }
}

/** A month above older tasks is a line of its own, since only new lines change here. */
function separateMonths(parts: readonly ReadTypedPart[]): void {
  for (const [index, part] of parts.entries()) {
    const { line, words, end, read } = part
    if (line && !parts[index + 1]?.line && monthsAlone(words) && read.some((one) => one.end > end))
      part.read = [
        ...read.filter((one) => one.end <= end),
        { kind: 'paragraph', text: words, lead: '\n', start: end - words.length, end },
      ]
  }
}

/** Parts that share a block change together. */
const groupsOf = (parts: readonly ReadTypedPart[]): ReadTypedPart[][] =>
  splitRuns(parts, (part, last) => last.read.at(-1) === part.read[0])

/** Only new lines change, and the line that she is typing never joins the one above. */
const mayChange = ({ line, words, marker, read }: ReadTypedPart): boolean =>
  line !== undefined && (words !== UNFINISHED || [words, marker + words].includes(read.at(-1)?.text ?? ''))

const wordsStart = ({ end, words }: ReadTypedPart): number => end - words.length

/** A typed paragraph gives no row, unless it starts with a time or has labelled fields. A pasted one is read as an import is. */
const isTypedProse = ({ kind, row, text }: Block, part: ReadTypedPart | undefined): boolean =>
  kind === 'paragraph' &&
  row === undefined &&
  part?.words !== UNFINISHED &&
  part?.line?.isPasted !== true &&
  !startsWithTime(text) &&
  fieldsIn(text).length === 0

/** Each block takes the id of the line that its words start in, if it is the first to do so. */
function revisionOf(parts: ReadTypedPart[], makeId: () => BlockId): Revision {
  const unused = new Set(parts)
  const isAutomatic = ({ start, end }: ReadBlock): boolean =>
    parts.some(
      (part) => !part.block.monthHeading && part.start <= start && end <= part.start + part.heading.length,
    )
  const read = [...new Set(parts.flatMap((part) => part.read))].filter((one) => !isAutomatic(one))
  const blocks = read.map(({ start: _start, end, ...own }, index): RevisedBlock => {
    const start = end - own.text.length
    const part = parts.find((one) => unused.has(one) && start < one.end && wordsStart(one) < end)
    if (part) unused.delete(part)
    const lead = index === 0 ? (parts[0]?.block.lead ?? null) : own.lead?.includes('\n') ? null : ''
    const block: Block = { ...own, id: part?.block.id ?? makeId(), lead }
    if (isTypedProse(block, part)) block.row = 'none'
    if (part?.heading && !part.block.monthHeading && own.monthHeading === part.heading)
      block.monthHeading = null
    const line = { supplied: '', ...part?.line, endsList: index === 0 && parts[0]?.line?.endsList === true }
    // The placeholder stands for words of any length.
    return { block, line, start, end: part?.words === UNFINISHED ? Infinity : end }
  })
  return { parts, blocks }
}

/** Makes each number automatic where that shows the same, so that the list renumbers after later edits. */
function withAutomaticLabels({ front, blocks }: Text, revisions: readonly Revision[]): Revision[] {
  const replaced = new Map(
    revisions.flatMap((one) => one.parts.map(({ block }, index) => [block, index === 0 ? one.blocks : []])),
  )
  const revised = new Set(revisions.flatMap((one) => one.blocks.map(({ block }) => block)))
  const all = blocks.flatMap((block) => replaced.get(block)?.map((one) => one.block) ?? block)
  const wanted = all.map((block, index) => {
    const typed = revised.has(block) ? typedNumber(block.number ?? '') : null
    // A single entry has no automatic number, and the unfinished line may still leave the list.
    if (!typed || (isEntry(block) && typed.value === 1 && all[index + 1]?.text === UNFINISHED))
      return undefined
    const number = printNumber(front.numbering[(block.level ?? 3) - 1] ?? '', typed.value)
    return number.trim() === block.number?.trim() ? { number } : undefined
  })
  const automatic = all.map((block, index): Block => {
    if (!revised.has(block)) return block
    const needsNoHeading =
      block.monthHeading === '' && (sameRun(all[index - 1], block) || !block.months?.length)
    return { ...block, ...(wanted[index] && { number: null }), ...(needsNoHeading && { monthHeading: null }) }
  })
  const stored = new Map(keepNumbers(front, automatic, wanted).map((block, index) => [all[index], block]))
  const store = ({ block, ...rest }: RevisedBlock): RevisedBlock => {
    const own = stored.get(block) ?? block
    return { ...rest, block: own.number ? { ...own, number: block.number ?? null } : own }
  }
  return revisions.map(({ parts, blocks: own }) => ({ parts, blocks: own.map(store) }))
}

/** What the new lines of a text are, in text order. All other blocks are only context. */
export function reviseLines(
  text: Text,
  lines: ReadonlyMap<BlockId, NewLine>,
  makeId: () => BlockId,
): Revision[] {
  const parts = readWithMarkers(typedPartsOf(text.blocks, text.labels, lines))
  keepKinds(parts)
  separateMonths(parts)
  const groups = groupsOf(parts).filter((group) => group.every(mayChange))
  return withAutomaticLabels(
    text,
    groups.map((group) => revisionOf(group, makeId)),
  )
}
