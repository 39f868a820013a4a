/** Takes a line's answers along when an edit puts its words into another block: a cut and paste, a join or a split. */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { decidedBlocks, decisionOn, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import {
  followedLines,
  isLasting,
  type LineKind,
  lineKind,
  pinned,
  type Seen,
  seenIn,
} from '#shared/plan/decisions/lines.ts'
import { ownerAnswersOf } from '#shared/plan/decisions/owners.ts'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { markerLength } from '#shared/reading/reader/entries.ts'
import {
  decisionOf,
  entryMarksOf,
  followParts,
  isWholeLine,
  type LinePart,
  rowParts,
  sumParts,
} from '#shared/reading/reader/decisions.ts'
import { CHOSEN_ROWS, chosenKindOf, isLineStyle, type LineRow } from '#shared/plan/blocks/row.ts'
import { linesWithSums } from '#shared/reading/reader/sums.ts'
import { applyToText, type Change, type Step } from '../change/change.ts'
import { entryMark, lineMark } from '../fields/blockText.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { recordLines } from './recordLines.ts'

/** A line with answers, as it was before an edit changed it. */
export type Source = { text: ReadText; block: Block }

const blocksById = memoizeWeak(({ blocks }: ReadText) => new Map(blocks.map((block) => [block.id, block])))

/** A line's words without its number, which changes with its place. */
const wordsOf = (block: Block | undefined): string => block?.text.slice(markerLength(block.text)).trim() ?? ''

const quoteOf = (part: LinePart): string => ('sum' in part ? part.sum.quote : part.name)

function partsOf(text: ReadText, { id }: Block): LinePart[] {
  const reading = text.sourceOf(id)?.reading
  const sums = sumParts(linesWithSums(text.plan, text.text), (block) => block === id)
  return [...(sums.get(id) ?? []), ...(reading ? rowParts(reading) : [])]
}

/** A block that the edit has made or changed. */
type Target = { block: Block; before: string }

/** Whether these words have left their line, and this block has gained them. */
const hasGained = ({ block, before }: Target, words: string): boolean =>
  words !== '' && block.text.split(words).length > before.split(words).length

type Edit = {
  before: ReadText
  after: ReadText
  targets: Target[]
  partsIn: (block: Block) => LinePart[]
  /** The blocks, sums and rows that are known to be another line's. */
  taken: Set<Target | LinePart>
}

/** The blocks that have a line's words now: all of them, or after a split only a part. */
function holdersOf({ text, block }: Source, { before, after, targets, taken }: Edit): Target[] {
  const [words, left] = [wordsOf(block), wordsOf(blocksById(after).get(block.id))]
  if (left.includes(words)) return []
  const others = targets.filter((one) => one.block.id !== block.id)
  const gainers = others.filter((one) => hasGained(one, words))
  const whole = gainers.find((one) => wordsOf(one.block) === words && !taken.has(one)) ?? gainers[0]
  if (whole) taken.add(whole)
  const isHalf = (one: Target): boolean =>
    one.before === '' && wordsOf(one.block) !== '' && words.includes(wordsOf(one.block)) && text === before
  return whole ? [whole] : others.filter(isHalf)
}

/** A sum or a row with what was said about it, and what it has become. */
type Move = { now: LinePart; seen: Seen | undefined; decisions: Decision[] }

const placeOf = (part: LinePart): string =>
  'sum' in part
    ? `sum ${part.sum.block} ${part.sum.start}`
    : `row ${part.entry.block} ${part.entry.start} ${part.name}`

function movesOf({ text, block }: Source, { before, after, targets, partsIn, taken }: Edit): Move[] {
  const { decisions = {} } = text.front
  const own = blocksById(after).get(block.id)
  const parts = partsOf(text, block)
  const seenAs = new Map(
    (['sums', 'rows'] as const).flatMap((of) => {
      const alike = parts.filter((part) => 'sum' in part === (of === 'sums'))
      return [...followParts(seenIn(block.id, of, decisions), alike, decisions).seenAs]
    }),
  )
  return parts.flatMap((old) => {
    const gained = targets.flatMap((one) => (hasGained(one, quoteOf(old)) ? partsIn(one.block) : []))
    const alike = [...(own ? partsIn(own) : []), ...gained].filter(
      (part) => !taken.has(part) && 'sum' in part === 'sum' in old && quoteOf(part) === quoteOf(old),
    )
    // Within one edit, a sum may be parted from its name. Later, a sum with another name is another sum.
    const now =
      alike.find(({ name }) => name === old.name) ??
      alike.find(({ name }) => text === before || (old.name !== '' && name.includes(old.name)))
    if (now === undefined) return []
    taken.add(now)
    const decision = decisionOf(old, decisions)
    const moved = decision && isLasting(decision) ? [{ ...decision, block: now.block, part: now.part }] : []
    return { now, seen: seenAs.get(old), decisions: moved }
  })
}

/** Marks the words that an answer is about, unless they have kept their mark. */
function markWords(block: Block, words: string, answer: LineKind): Step[] {
  const start = block.text.indexOf(words)
  const span = { start, end: start + words.length }
  const isMarked = entryMarksOf(block).some(({ from, to }) => from <= span.start && to >= span.end)
  if (isMarked || answer === 'plain') return []
  const kind = answer === 'goal' ? answer : 'monthlyItem'
  return [
    {
      type: 'mark',
      block: block.id,
      ...(isWholeLine(block.text, span) ? lineMark(block.id, span, kind) : entryMark(span, kind)),
    },
  ]
}

const setRow = ({ id }: Block, row: LineRow | undefined): Step => ({
  type: 'set',
  block: id,
  attributes: { row },
})

type Changes = { steps: Step[]; decisions: Decision[] }

/** The change to a line's own decisions. `isJoined` says that its block has taken in the words of another. */
function carryLine(
  { text, block }: Source,
  holders: readonly Block[],
  own: Block | undefined,
  isJoined: boolean,
): Changes {
  const [words, { decisions: stored }] = [wordsOf(block), text.front]
  const [decisions, steps]: [Decision[], Step[]] = [[], []]
  const [answer, chosen] = [lineKind(block.id, stored), chosenKindOf(block.row)]
  const kind = answer ?? chosen
  const hasLeft = holders.some((one) => one.text.includes(words))
  if (own && (hasLeft || isJoined)) {
    if (answer) decisions.push({ about: 'line', block: block.id, is: null })
    if (chosenKindOf(own.row)) steps.push(setRow(own, undefined))
  }
  if (kind && own && isJoined) steps.push(...markWords(own, words, kind))
  const section = decisionOn({ about: 'section', block: block.id }, stored)
  if (section?.hasCosts && own && hasLeft) decisions.push({ ...section, hasCosts: false })
  const owners = ownerAnswersOf(stored).get(block.id) ?? []
  for (const holder of holders) {
    const isWhole = words.includes(wordsOf(holder))
    const hasAttribute = isLineStyle(holder.kind) && (chosen ?? holder.row)
    if (kind && kind !== 'plain' && isWhole && hasAttribute) steps.push(setRow(holder, CHOSEN_ROWS[kind]))
    else if (kind && isWhole) decisions.push({ about: 'line', block: holder.id, is: kind })
    else if (kind) steps.push(...markWords(holder, words, kind))
    const taken = [
      ...(section?.hasCosts && isWhole ? [section] : []),
      ...owners.filter(({ name }) => holder.text.includes(name)),
    ]
    decisions.push(...taken.map((one) => ({ ...one, block: holder.id })))
  }
  return { steps, decisions }
}

/** Marked words that were cut, and came back as plain text, get their mark again. */
function carryMarks({ block }: Source, { targets }: Edit): Step[] {
  return entryMarksOf(block).flatMap(({ from, to, as }) => {
    const words = block.text.slice(from, to)
    const target = targets.find((one) => one.block.id !== block.id && hasGained(one, words))
    return target && as !== 'checked' ? markWords(target.block, words, as) : []
  })
}

const answeredBlocks = memoizeWeak(
  (decisions: Decisions): ReadonlySet<string> =>
    new Set([
      ...followedLines(decisions),
      ...decidedBlocks(decisions, ({ about }) => about === 'owner' || about === 'section'),
    ]),
)

/** Whether a block has answers to carry. */
export const isAnswered = (block: Block, { decisions }: Front): boolean =>
  chosenKindOf(block.row) !== undefined ||
  entryMarksOf(block).length > 0 ||
  (decisions !== undefined && answeredBlocks(decisions).has(block.id))

type Carried = Changes & { source: Source; blocks: string[]; moves: Move[] }

/** Null if nothing of a line has gone to another block, nor another line's words come into it. */
function carry(source: Source, edit: Edit, others: readonly Block[]): Carried | null {
  const { id } = source.block
  const holders = holdersOf(source, edit).map(({ block }) => block)
  const moves = movesOf(source, edit)
  const target = edit.targets.find(({ block }) => block.id === id)
  const isJoined =
    target?.block.text.includes(wordsOf(source.block)) === true &&
    others.some((one) => one.id !== id && hasGained(target, wordsOf(one)))
  const gone = moves.filter(({ now }) => now.block !== id)
  const own = blocksById(edit.after).get(id)
  const marks = wordsOf(own).includes(wordsOf(source.block)) ? [] : carryMarks(source, edit)
  if (holders.length + gone.length + marks.length === 0 && !isJoined) return null
  const { steps, decisions } = carryLine(source, holders, own, isJoined)
  const marked = marks.flatMap((step) => ('block' in step ? step.block : []))
  const blocks = [id, ...marked, ...holders.map((one) => one.id), ...gone.map(({ now }) => now.block)]
  return { source, steps: [...marks, ...steps], decisions, blocks, moves }
}

/** A decision that stayed behind would pass to the next sum that is typed there. */
function withoutMoved({ source, moves }: Carried, stored: Decisions): Decision[] {
  const { id } = source.block
  const gone = new Set(moves.flatMap(({ now, seen }) => (now.block === id ? [] : (seen?.part ?? []))))
  return (['sums', 'rows'] as const).flatMap((of) => {
    const record = decisionOn({ about: 'parts', block: id, of }, stored)
    const parts = record?.parts.filter(({ part }) => !gone.has(part)) ?? []
    return record && parts.length < record.parts.length ? { ...record, parts } : []
  })
}

const isWithdrawn = (one: Decision): boolean =>
  (one.about === 'line' && one.is === null) || (one.about === 'section' && !one.hasCosts)

/** `old` are the decisions as they are stored. */
function changeOf(after: ReadText, old: Decisions, carried: readonly Carried[]): Change {
  const steps = carried.flatMap((one) => one.steps)
  const moves = carried.flatMap((one) => one.moves)
  const blocks = new Set(carried.flatMap((one) => one.blocks))
  // Withdrawals come first, because a line may have moved into the block that another has left.
  const own = carried.flatMap((one) => [...one.decisions, ...withoutMoved(one, old)])
  const lines = decisionsOf([...own.filter(isWithdrawn), ...own.filter((one) => !isWithdrawn(one))])
  const parts = decisionsOf(moves.flatMap(({ decisions }) => decisions))
  const [stored, marked] = [{ ...old, ...lines }, applyToText(after, { steps, decisions: {} }).blocks]
  const seen = new Map(moves.map((move) => [placeOf(move.now), move.seen]))
  const text = { blocks: marked, ...after.reread({ ...after.front, decisions: stored }, marked) }
  const records = recordLines({
    text,
    stored,
    decisions: { ...pinned(text.front.decisions), ...parts },
    blocks,
    moved: (part) => seen.get(placeOf(part)),
  })
  return { steps, decisions: { ...parts, ...lines, ...records } }
}

/**
 * What to store after one edit. `removed` are the lines that lost words in earlier edits, as by a cut. It returns those
 * that still wait for their words to come back.
 */
export function carryAnswers(
  before: ReadText,
  after: ReadText,
  removed: readonly Source[],
  stored: Decisions = {},
): { change: Change | null; removed: Source[] } {
  const [old, now] = [blocksById(before), blocksById(after)]
  const targets = after.blocks.flatMap((block): Target | [] => {
    const earlier = old.get(block.id)?.text
    return earlier === block.text ? [] : { block, before: earlier ?? '' }
  })
  const changed = before.blocks.filter(
    (block) => wordsOf(block) !== '' && now.get(block.id)?.text !== block.text,
  )
  const sources = [
    ...changed.filter((block) => isAnswered(block, before.front)).map((block) => ({ text: before, block })),
    ...removed,
  ]
  const partsIn = memoizeWeak((block: Block) => partsOf(after, block))
  const edit: Edit = { before, after, targets, partsIn, taken: new Set() }
  const others = [...changed, ...removed.map(({ block }) => block)]
  const carried = sources.flatMap((source) => carry(source, edit, others) ?? [])
  const isWaiting = (source: Source): boolean =>
    !carried.some((one) => one.source === source) &&
    !wordsOf(now.get(source.block.id)).includes(wordsOf(source.block))
  return {
    change: carried.length > 0 ? changeOf(after, stored, carried) : null,
    removed: sources.filter(isWaiting),
  }
}
