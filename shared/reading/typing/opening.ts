/** Decides from the text alone whether a line opens a month or a section. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type BlockLabel, sameRun, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { monthHeadingOf } from '../reader/values.ts'
import { hasMonthLabel, readWithMarkers } from './markers.ts'
import { isEntry, type NewLine, typedPartsOf } from './parts.ts'

/** The months of a line that is a month's heading and nothing else. */
export function monthsAlone(line: string): number[] | undefined {
  const heading = monthHeadingOf(line.trim())
  return heading?.length === line.trim().length ? heading.months : undefined
}

/**
 * How the line is to be read if it opens something, or null. The marker of its list is then no part of its words.
 * `below` is given if the next line is new, and so may belong to what it opens.
 */
export function openingOf(
  { blocks, labels }: { blocks: readonly Block[]; labels: readonly BlockLabel[] },
  id: BlockId,
  below?: NewLine,
): NewLine | null {
  const index = blocks.findIndex((block) => block.id === id)
  const [block, next] = [blocks[index], blocks[index + 1]]
  if (!block || !(isEntry(block) || block.kind === 'paragraph') || block.text.includes('\n')) return null
  const marker = isEntry(block) ? '' : listMarker(block.text)
  const words = block.text.slice(marker.length).trim()
  const isNumbered = (typedNumber(words)?.level ?? 3) < 3
  const line = { supplied: labels[index]?.number || (isNumbered || monthHeadingOf(words) ? marker : '') }
  const lines = new Map<BlockId, NewLine>([[id, line]])
  if (next && below) lines.set(next.id, below)
  const part = readWithMarkers(typedPartsOf(blocks, labels, lines)).find((one) => one.line)
  if (part === undefined) return null
  const own = part.read.filter(({ end }) => end > part.end - part.words.length)
  const opensSection = own[0]?.kind === 'heading' && own[0].level !== 0
  // A few words between two lines of a list are one of them, however much they look like a heading.
  if (opensSection)
    return isNumbered || !next?.text || (below && !below.keepsKind) || !sameRun(block, next) ? line : null
  // In 1、3月，开会 without a heading above, the month is only the task's date.
  const isAmongTasks = !below && next !== undefined && Boolean(block.months?.length) && sameRun(block, next)
  const mayHeadTasks = isAmongTasks
    ? hasMonthLabel(words)
    : monthHeadingOf(words) !== null && block.months?.length !== 0
  const opener = own.find(({ monthHeading }) => mayHeadTasks && monthHeading && monthHeading !== part.heading)
  const months = monthsAlone(words) ?? opener?.months
  return months?.length && months.join() !== block.months?.join() && !part.isClosing ? line : null
}
