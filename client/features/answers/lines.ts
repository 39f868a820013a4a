/** The words that the line menu is about, what they are now, and the operations for each answer. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { kindOf, overlap, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import { monthHeadingOf } from '#shared/reading/reader/values.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'
import { type PlacedSum, sumsAt } from '#shared/writing/costs/sums.ts'
import type { Operation, BlockSpan, RowRef } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { readingsIn, entryRefOf } from '../../editor/readings/entryRefs.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { blocksOfLine, textOfBlockId } from './giveAnswer.ts'
import { showSum } from './sums.ts'

export type LineAnswer = RowRef['kind'] | 'plain'

export type AnswerLine = {
  /** Some words, a whole block, or the cells of a row. */
  passages: readonly BlockSpan[]
  /** The one that names its goal or task. */
  name: BlockSpan
  /** It belongs to other lines: a heading, a month, a table's header, or a line of labelled fields. */
  isFrame: boolean
}

export type AnswerSubject = {
  scope: 'words' | 'line' | 'row' | 'lines' | 'section'
  lines: readonly AnswerLine[]
}

const hasWords = ({ text }: Block): boolean => /[\p{L}\p{N}]/u.test(text)
const letters = ({ text }: Block): number => text.replace(/\P{L}/gu, '').length
const wholeOf = ({ id, text }: Block): BlockSpan => ({ block: id, start: 0, end: text.length })

const entryCells = memoizeWeak(
  ({ text }: TypedPlanState): ReadonlySet<BlockId> =>
    new Set([...text.cells].flatMap(([{ id }, { holds }]) => (holds === 'details' ? [] : id))),
)

/** A row is named by a cell that gives an entry or stands in a column of them, or else by its longest cell. */
function nameCell(typed: TypedPlanState, cells: readonly Block[], cursor?: BlockId): Block | undefined {
  const named = cells.filter(({ id }) => readingsIn(typed.plan, id).length > 0)
  const inColumn = cells.filter(({ id }) => entryCells(typed).has(id))
  return (
    [...named, ...inColumn].find(({ id }) => id === cursor) ??
    named[0] ??
    inColumn[0] ??
    cells.toSorted((a, b) => letters(b) - letters(a))[0]
  )
}

/** Empty for a line without words. */
function wholeLine(typed: TypedPlanState, block: BlockId): AnswerLine[] {
  const blocks = blocksOfLine(typed, block).filter(hasWords)
  const name = blocks.length > 1 ? nameCell(typed, blocks, block) : blocks[0]
  if (name === undefined) return []
  const isFrame =
    name.kind === 'heading' ||
    blocks.every(({ cell }) => cell?.header) ||
    !hasWords({ ...name, text: withoutLabelled(name.text) }) ||
    monthHeadingOf(name.text)?.length === name.text.length
  return [{ passages: blocks.map(wholeOf), name: wholeOf(name), isFrame }]
}

function wholeLines(typed: TypedPlanState, blocks: readonly BlockId[]): AnswerLine[] {
  const lines = Map.groupBy(blocks, (block) => blocksOfLine(typed, block))
  return [...lines.values()].flatMap(([first]) => (first ? wholeLine(typed, first) : []))
}

export function lineSubject(typed: TypedPlanState, block: BlockId): AnswerSubject {
  return { scope: blocksOfLine(typed, block)[0]?.cell ? 'row' : 'line', lines: wholeLine(typed, block) }
}

/** A selection that reaches into several blocks means their whole lines. */
export function selectionSubject(typed: TypedPlanState, passages: readonly BlockSpan[]): AnswerSubject {
  const blocks = [...new Set(passages.map(({ block }) => block))]
  const [first] = passages
  if (first && blocks.length === 1) {
    const isWhole = first.end - first.start >= textOfBlockId(typed, first.block).trim().length
    if (isWhole && blocksOfLine(typed, first.block).length === 1) return lineSubject(typed, first.block)
    return { scope: 'words', lines: passages.map((name) => ({ passages: [name], name, isFrame: false })) }
  }
  const lines = wholeLines(typed, blocks)
  return first && lines.length === 1 ? lineSubject(typed, first.block) : { scope: 'lines', lines }
}

const signatureOf = memoizeWeak(signatureLines)

/** A heading with all that stands under it but the signature. Null for any other block, and for a heading alone. */
export function sectionSubject(typed: TypedPlanState, heading: BlockId): AnswerSubject | null {
  const at = typed.blocks.findIndex(({ id }) => id === heading)
  const level = typed.blocks[at]?.level
  if (!level) return null
  const end = typed.blocks.findIndex((one, index) => index > at && (one.level ?? Infinity) <= level)
  const signature = signatureOf(typed.blocks)
  const blocks = typed.blocks
    .slice(at, end < 0 ? undefined : end)
    .flatMap(({ id }, index) => (signature.has(at + index) ? [] : id))
  const lines = wholeLines(typed, blocks)
  return lines.length > 1 ? { scope: 'section', lines } : null
}

const entriesIn = ({ plan }: TypedPlanState, { passages }: AnswerLine): Reading[] =>
  passages.flatMap((words) => readingsIn(plan, words.block).filter((one) => overlap(quoteSpan(one), words)))

export const sumsInLine = (typed: TypedPlanState, { passages }: AnswerLine): PlacedSum[] =>
  passages.flatMap((words) => sumsAt(typed, words))

/** The lines that become rows. Those that frame others do not, unless there are only those. */
function bodyOf({ lines, scope }: AnswerSubject): readonly AnswerLine[] {
  const body = lines.filter(({ isFrame }) => !isFrame)
  return body.length > 0 ? body : lines.slice(scope === 'section' ? 1 : 0)
}

function kindsOf(typed: TypedPlanState, line: AnswerLine): LineAnswer[] {
  const kinds: LineAnswer[] = entriesIn(typed, line).map(kindOf)
  if (kinds.length > 0) return kinds
  return sumsInLine(typed, line).some(({ role }) => role === 'cost') ? ['cost'] : ['plain']
}

/** Null if its rows are of several kinds. */
export function lineAnswerOf(typed: TypedPlanState, subject: AnswerSubject): LineAnswer | null {
  const [kind = null, other] = new Set(bodyOf(subject).flatMap((line) => kindsOf(typed, line)))
  return other === undefined ? kind : null
}

/** Whether a row with these sums can become a cost: it must be clear which sum that is, and what it comes to. */
export function mayBeCost(typed: TypedPlanState, sums: readonly PlacedSum[]): boolean {
  const [only, other] = sums
  return (
    sums.some(({ role }) => role === 'entry' || role === 'cost') ||
    (only !== undefined && other === undefined && showSum(typed, only).form === 'whole')
  )
}

/** A paragraph's figure without a currency is no sum until its line is a cost: 报刊 700. */
const hasBarePrice = (typed: TypedPlanState, { name }: AnswerLine): boolean =>
  /\d/u.test(textOfBlockId(typed, name.block)) &&
  keepsWords(typed, [{ type: 'kind', of: name, kind: 'cost' }])

export const offersCost = (typed: TypedPlanState, subject: AnswerSubject): boolean =>
  bodyOf(subject).every((line) => {
    const sums = sumsInLine(typed, line)
    return sums.length > 0 ? mayBeCost(typed, sums) : subject.scope === 'line' && hasBarePrice(typed, line)
  })

/** Whether the writer does these operations without changing a word. */
function keepsWords(typed: TypedPlanState, operations: readonly Operation[]): boolean {
  const { change, refused } = write(typed, operations, newBlockId)
  return refused.size === 0 && change.steps.every(({ type }) => type !== 'edit')
}

/** The rows that a whole line has change their kind and keep their titles. Any other words become one row. */
function kindOperations(
  typed: TypedPlanState,
  line: AnswerLine,
  kind: RowRef['kind'],
  isWhole: boolean,
): Operation[] {
  const entries = entriesIn(typed, line)
  const others = entries.filter((one) =>
    kind === 'cost' ? entries.length === 1 || one.amount : isWhole && kindOf(one) !== kind,
  )
  const refTo = (one: Reading): RowRef => entryRefOf(one, readingsIn(typed.plan, one.block))
  const drop = (one: Reading): Operation => ({ type: 'drop', entry: refTo(one) })
  const byRow = others.map((one): Operation => {
    // Words that gave both a goal and a task only lose one of them.
    const isTwin = entries.some(
      (twin) => kindOf(twin) === kind && twin.block === one.block && overlap(quoteSpan(twin), quoteSpan(one)),
    )
    return isTwin ? drop(one) : { type: 'kind', of: refTo(one), kind }
  })
  // A row in running text may need a label to keep its time or its budget as another kind.
  const isInProse = kind !== 'cost' && others.some(({ source }) => source === 'prose')
  return byRow.length > 0 && (!isInProse || keepsWords(typed, byRow))
    ? byRow
    : [...others.map(drop), { type: 'kind', of: line.name, kind }]
}

export function lineOperations(
  typed: TypedPlanState,
  subject: AnswerSubject,
  answer: LineAnswer,
): Operation[] {
  if (answer === 'plain')
    return subject.lines.flatMap(({ passages }) => passages.map((of): Operation => ({ type: 'plain', of })))
  const body = bodyOf(subject)
  // Of several lines, those that are right stay as they were read.
  const wrong = body.filter((line) => body.length === 1 || kindsOf(typed, line).some((one) => one !== answer))
  return wrong.flatMap((line) => kindOperations(typed, line, answer, subject.scope !== 'words'))
}
