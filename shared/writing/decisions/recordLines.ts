/** Records what each decided line is now, and which sums and rows it has, so that its decisions follow its later edits. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { type LineKind, lineKind, type PartsOf, type Seen, seenIn } from '#shared/plan/decisions/lines.ts'
import { isRightAsRead, reasonToAsk, withoutDropped } from '#shared/plan/decisions/parts.ts'
import {
  basisOf,
  decisionOf,
  entryMarksOf,
  followParts,
  isDecided,
  isWholeLine,
  lapseOf,
  lineMarkOf,
  type LinePart,
  type RowPart,
  rowParts,
  sumParts,
} from '#shared/reading/reader/decisions.ts'
import { isEqualByValue } from '#shared/reading/reader/entries.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { linesWithSums } from '#shared/reading/reader/sums.ts'

export type Recording = {
  /** The text after the change, read with any decisions. */
  text: PlanReading & { blocks: readonly Block[] }
  /** Has what was recorded of the lines before the change. */
  stored: Decisions
  /** The decisions after it, `pinned` to its words. They alone say what each sum and row is. */
  decisions: Decisions
  /** The lines whose decisions may have changed. */
  blocks: ReadonlySet<string>
  /** Whether the change itself decides this sum or row, which ends any question about it. */
  decides?: (part: LinePart) => boolean
  /** What a sum or a row was in the line from which the change has moved it. */
  moved?: (part: LinePart) => Seen | undefined
  /** The lines that are plain text, whatever rows their words give. */
  plain?: ReadonlySet<string>
  /** Whether a line had a mark before the change. If it has none now, its goal or task has gone elsewhere. */
  hadMark?: (block: string) => boolean
}

function seenNow(part: LinePart, old: Seen | undefined, { decisions, decides }: Recording): Seen {
  const isNew = decides?.(part)
  if (old && 'sum' in part && !isNew && lapseOf(old, part)) return old
  const decision = decisionOf(part, decisions)
  const mayBeTotal =
    'sum' in part && (decision?.about !== 'sum' || (decision.role ?? 'counted') === 'counted')
  const basis = mayBeTotal ? (isNew ? basisOf(part) : old?.basis) : ''
  return {
    part: part.part,
    title: part.title,
    values: part.values,
    ...(part.stem !== undefined && { stem: part.stem }),
    shape: part.shape,
    basis: basis ?? '',
    decision,
  }
}

/** What is to be recorded of a line's sums, or of its rows. One whose decision is in question stays as it was. */
function seenParts(before: Seen[], parts: LinePart[], isPlain: boolean, recording: Recording): Seen[] {
  const { decisions, moved } = recording
  const { seenAs, lost } = followParts(before, parts, decisions)
  const isSettled = (part: LinePart): boolean =>
    decisionOf(part, decisions) !== undefined ||
    moved?.(part) !== undefined ||
    ('entry' in part && isRightAsRead(part.entry, decisions))
  const isAsked = (part: LinePart): boolean =>
    isPlain ? !seenAs.has(part) : lost.length > 0 && reasonToAsk(part, decisions) === 'reworded'
  const open = parts.filter((part) => isAsked(part) && !isSettled(part))
  const now = parts
    .filter((part) => !open.includes(part))
    .map((part) => seenNow(part, moved?.(part) ?? seenAs.get(part), recording))
  const all = [...now, ...(open.length > 0 ? lost : [])]
  return all.some(isDecided) ? all : []
}

/** What all of a line is now. A mark on only some of its words ends an earlier decision. */
function kindNow(
  block: Block,
  rows: readonly RowPart[],
  { stored, decisions, plain, hadMark }: Recording,
): LineKind | undefined {
  const old = lineKind(block.id, stored)
  const listed = withoutDropped(
    rows.map(({ entry }) => entry),
    decisions,
  )
  const isPlain = plain?.has(block.id) ? !listed.some(isMarked) : old === 'plain' && listed.length === 0
  if (isPlain) return 'plain'
  if (chosenKindOf(block.row)) return undefined
  if (entryMarksOf(block).length === 0) return old === 'plain' || hadMark?.(block.id) ? undefined : old
  const mark = lineMarkOf(block)
  if (mark === undefined || mark.as === 'checked') return undefined
  const isNew = isWholeLine(block.text, { start: mark.from, end: mark.to })
  return isNew || (old && old !== 'plain') ? mark.as : undefined
}

/** The record of these parts with their decisions, which may come from another line. */
const recordOf = (block: string, of: PartsOf, all: readonly Seen[]): Decision[] => [
  {
    about: 'parts',
    block,
    of,
    parts: all.map(({ decision: _decision, ...seen }) => seen),
  },
  ...all.flatMap(({ decision }) => (decision ? { ...decision, block } : [])),
]

/** The decisions to add, so that those about these lines follow them from now on. */
export function recordLines(recording: Recording): Decisions {
  const { text, stored, decisions, blocks } = recording
  if (blocks.size === 0) return {}
  const allSums = sumParts(linesWithSums(text.plan, text.text), (block) => blocks.has(block))
  const readings = new Map(text.sources().map(({ block, reading }) => [block.id, reading]))
  const ofLine = (block: Block): Decision[] => {
    const { id } = block
    const [sums = [], reading] = [allSums.get(id), readings.get(id)]
    const rows = reading ? rowParts(reading) : []
    const kind = kindNow(block, rows, recording)
    const recorded = (of: PartsOf, parts: LinePart[]): Decision[] => {
      const before = seenIn(id, of, stored)
      const now = seenParts(before, parts, kind === 'plain' && of === 'sums', recording)
      return isEqualByValue(before, now) ? [] : recordOf(id, of, now)
    }
    const changes: Decision[] = [
      ...(kind === lineKind(id, stored) ? [] : [{ about: 'line', block: id, is: kind ?? null } as const]),
      ...recorded('sums', sums),
      ...recorded('rows', kind === 'plain' ? [] : rows),
    ]
    // Some of these were only followed so far, and would be lost with the old record.
    const own = [...sums, ...rows].flatMap((part) => decisionOf(part, decisions) ?? [])
    return changes.length > 0 ? [...changes, ...own] : []
  }
  return decisionsOf(text.blocks.filter(({ id }) => blocks.has(id)).flatMap(ofLine))
}
