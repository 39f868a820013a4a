/** Takes a line's answers along when an edit puts its words into another block: a cut and paste, a join or a split. */
import {
  answersByBlock,
  hasAnswer,
  type LineAnswer,
  lineKey,
  type PartAnswer,
  partKey,
} from '#shared/plan/decisions/answers.ts'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { ownerAnswersOf, ownerKey } from '#shared/plan/decisions/ownerAnswers.ts'
import {
  decidedRole,
  droppedKey,
  sumVerdicts,
  type Verdicts,
  withoutRejected,
} from '#shared/plan/decisions/verdicts.ts'
import { markerLength } from '#shared/reading/reader/entries.ts'
import {
  answersOf,
  entryMarksOf,
  isWholeLine,
  type Part,
  rowParts,
  sumParts,
} from '#shared/reading/reader/answers.ts'
import { linesWithSums } from '#shared/reading/reader/sums.ts'
import { applyToText, type Change, type Step } from '../change/change.ts'
import { entryMark, lineMark } from '../fields/blockText.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { holdAnswers, wordVerdicts } from './hold.ts'

/** A line with answers, as it was before an edit changed it. */
export type Source = { text: ReadText; block: Block }

const ANSWERS: readonly LineAnswer[] = ['goal', 'item', 'plain', 'costs']

const blocksById = memoizeWeak(({ blocks }: ReadText) => new Map(blocks.map((block) => [block.id, block])))

/** A line's words without its number, which changes with its place. */
const wordsOf = (block: Block | undefined): string => block?.text.slice(markerLength(block.text)).trim() ?? ''

const quoteOf = (part: Part): string => ('sum' in part ? part.sum.quote : part.name)

function partsOf(text: ReadText, { id }: Block): Part[] {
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
  partsIn: (block: Block) => Part[]
  /** The blocks, sums and rows that are known to be another line's. */
  taken: Set<Target | Part>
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
type Move = { now: Part; stored: PartAnswer | undefined; verdicts: Verdicts }

const blockOf = (part: Part): string => ('sum' in part ? part.sum : part.entry).block
const placeOf = (part: Part): string =>
  'sum' in part
    ? `sum ${part.sum.block} ${part.sum.start}`
    : `row ${part.entry.block} ${part.entry.start} ${part.name}`

function verdictsFor(old: Part, now: Part, verdicts: Verdicts): Verdicts {
  const role = 'sum' in old && decidedRole(old.sum, verdicts)
  if ('sum' in now) return role ? sumVerdicts(now.sum, role) : {}
  const isDropped = 'entry' in old && withoutRejected([old.entry], verdicts).length === 0
  return isDropped ? { [droppedKey(now.entry)]: 'wrong' } : {}
}

function movesOf({ text, block }: Source, { before, after, targets, partsIn, taken }: Edit): Move[] {
  const { verdicts = {} } = text.front
  const own = blocksById(after).get(block.id)
  const parts = partsOf(text, block)
  const answers = answersOf(answersByBlock(verdicts).get(block.id) ?? [], parts)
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
    return { now, stored: answers.get(old), verdicts: verdictsFor(old, now, verdicts) }
  })
}

/** Marks the words that an answer is about, unless they have kept their mark. */
function markWords(block: Block, words: string, answer: LineAnswer): Step[] {
  const start = block.text.indexOf(words)
  const span = { start, end: start + words.length }
  const isMarked = entryMarksOf(block).some(({ from, to }) => from <= span.start && to >= span.end)
  if (isMarked || (answer !== 'goal' && answer !== 'item')) return []
  const kind = answer === 'goal' ? answer : 'monthlyItem'
  return [
    {
      type: 'mark',
      block: block.id,
      ...(isWholeLine(block.text, span) ? lineMark(block.id, span, kind) : entryMark(span, kind)),
    },
  ]
}

/** The change to a line's own answer. `isJoined` says that its block has taken in the words of another. */
function carryLine(
  { text, block }: Source,
  holders: readonly Block[],
  own: Block | undefined,
  isJoined: boolean,
): Change {
  const words = wordsOf(block)
  const answers = ANSWERS.filter((one) => hasAnswer(text.front.verdicts ?? {}, block.id, one))
  const hasLeft = holders.some((one) => one.text.includes(words))
  const [verdicts, steps]: [Verdicts, Step[]] = [{}, []]
  for (const answer of answers) {
    const isNarrowed = isJoined && answer !== 'costs'
    if (own && (hasLeft || isNarrowed)) verdicts[lineKey(block.id, answer)] = 'wrong'
    if (own && isNarrowed) steps.push(...markWords(own, words, answer))
    for (const holder of holders)
      if (words.includes(wordsOf(holder))) verdicts[lineKey(holder.id, answer)] = 'right'
      else steps.push(...markWords(holder, words, answer))
  }
  for (const owner of ownerAnswersOf(text.front.verdicts).get(block.id) ?? [])
    for (const { id, text: own } of holders)
      if (own.includes(owner.name)) verdicts[ownerKey({ ...owner, block: id })] = 'right'
  return { steps, verdicts }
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
  (verdicts: Verdicts): ReadonlySet<string> =>
    new Set([...answersByBlock(verdicts).keys(), ...ownerAnswersOf(verdicts).keys()]),
)

/** Whether a block has answers to carry. */
export const isAnswered = (block: Block, { verdicts }: Front): boolean =>
  entryMarksOf(block).length > 0 || (verdicts !== undefined && answeredBlocks(verdicts).has(block.id))

type Carried = Change & { source: Source; blocks: string[]; moves: Move[] }

/** Null if nothing of a line has gone to another block, nor another line's words come into it. */
function carry(source: Source, edit: Edit, others: readonly Block[]): Carried | null {
  const { id } = source.block
  const holders = holdersOf(source, edit).map(({ block }) => block)
  const moves = movesOf(source, edit)
  const target = edit.targets.find(({ block }) => block.id === id)
  const isJoined =
    target?.block.text.includes(wordsOf(source.block)) === true &&
    others.some((one) => one.id !== id && hasGained(target, wordsOf(one)))
  const gone = moves.filter(({ now }) => blockOf(now) !== id)
  const own = blocksById(edit.after).get(id)
  const marks = wordsOf(own).includes(wordsOf(source.block)) ? [] : carryMarks(source, edit)
  if (holders.length + gone.length + marks.length === 0 && !isJoined) return null
  const { steps, verdicts } = carryLine(source, holders, own, isJoined)
  // An answer that stayed behind would pass to the next sum that is typed there.
  for (const { stored } of gone) if (stored) verdicts[partKey(id, stored)] = 'wrong'
  const marked = marks.flatMap((step) => ('block' in step ? step.block : []))
  const blocks = [id, ...marked, ...holders.map((one) => one.id), ...gone.map(({ now }) => blockOf(now))]
  return { source, steps: [...marks, ...steps], verdicts, blocks, moves }
}

/** `old` are the verdicts as they are stored, without those that the answers give before they are carried. */
function changeOf(after: ReadText, old: Verdicts, carried: readonly Carried[]): Change {
  const steps = carried.flatMap((one) => one.steps)
  const moves = carried.flatMap((one) => one.moves)
  const blocks = new Set(carried.flatMap((one) => one.blocks))
  // `right` comes last, because a line may have moved into the block that another has left.
  const entries = carried.flatMap(({ verdicts }) => Object.entries(verdicts))
  const lines: Verdicts = Object.fromEntries(entries.toSorted(([, a], [, b]) => b.localeCompare(a)))
  const words: Verdicts = Object.fromEntries(moves.flatMap(({ verdicts }) => Object.entries(verdicts)))
  const [stored, marked] = [{ ...old, ...lines }, applyToText(after, { steps, verdicts: {} }).blocks]
  const answers = new Map(moves.map(({ now, stored: own }) => [placeOf(now), own]))
  const text = { blocks: marked, ...after.reread({ ...after.front, verdicts: stored }, marked) }
  const held = holdAnswers({
    text,
    stored,
    verdicts: { ...wordVerdicts(text.front.verdicts), ...words },
    blocks,
    moved: (part) => answers.get(placeOf(part)),
  })
  return { steps, verdicts: { ...words, ...lines, ...held } }
}

/**
 * What to store after one edit. `removed` are the lines that lost words in earlier edits, as by a cut. It returns those
 * that still wait for their words to come back.
 */
export function carryAnswers(
  before: ReadText,
  after: ReadText,
  removed: readonly Source[],
  stored: Verdicts = {},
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
