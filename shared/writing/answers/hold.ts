/** Stores a line's answers under the line, once the writer or a merge has stored them under its present words. */
import {
  answersByBlock,
  hasAnswer,
  isResolvedKey,
  LINE_ANSWERS,
  lineKey,
  type PartAnswer,
  partKey,
} from '#shared/plan/decisions/answers.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import {
  askedKey,
  asReadKey,
  decidedRole,
  droppedKey,
  sumVerdicts,
  type Verdicts,
  withoutRejected,
} from '#shared/plan/decisions/verdicts.ts'
import {
  basisOf,
  entryMarksOf,
  follow,
  hasVerdict,
  isAboutRow,
  isAnswer,
  isWholeLine,
  lapseOf,
  lineMarkOf,
  type Part,
  type RowPart,
  rowParts,
  sumParts,
} from '#shared/reading/reader/answers.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { linesWithSums } from '#shared/reading/reader/sums.ts'

export const pickVerdicts = (verdicts: Verdicts = {}, isKept: (key: string) => boolean): Verdicts =>
  Object.fromEntries(Object.entries(verdicts).filter(([key]) => isKept(key)))

/** A reading's verdicts as if each answer had just been given to the present words. The writer and the merge work on these. */
export const wordVerdicts = (verdicts?: Verdicts): Verdicts =>
  pickVerdicts(verdicts, (key) => !isResolvedKey(key))

export type Holding = {
  /** The text after the change, read with any verdicts. */
  text: PlanReading & { blocks: readonly Block[] }
  /** Has the lines' answers before the change. */
  stored: Verdicts
  /** The `wordVerdicts` after it. They alone say what each sum and row is. */
  verdicts: Verdicts
  /** The lines whose answers may have changed. */
  blocks: ReadonlySet<string>
  /** Whether the change itself answers this sum or row, which ends any question about it. */
  isDecided?: (part: Part) => boolean
  /** The answer that a sum or a row had in the line from which the change has moved it. */
  moved?: (part: Part) => PartAnswer | undefined
  /** The lines that are plain text, whatever rows their words give. */
  plain?: ReadonlySet<string>
  /** Whether a line had a mark before the change. If it has none now, its goal or task has gone elsewhere. */
  hadMark?: (block: string) => boolean
}

function answerOf(part: Part, verdicts: Verdicts): PartAnswer['answer'] {
  const none = 'sum' in part ? 'sum' : 'row'
  const given =
    'sum' in part
      ? decidedRole(part.sum, verdicts)
      : withoutRejected([part.entry], verdicts).length === 0 && 'dropped'
  return given || none
}

/** What is to be stored for a line's sums, or for its rows. An answer that is in question stays as it was. */
function partAnswers(stored: PartAnswer[], parts: Part[], isPlain: boolean, holding: Holding): PartAnswer[] {
  const { verdicts, isDecided, moved } = holding
  const { answers, lost } = follow(stored, parts)
  const isSettled = (part: Part): boolean =>
    hasVerdict(part, verdicts) ||
    moved?.(part) !== undefined ||
    ('entry' in part && asReadKey(part.entry) in verdicts)
  const isAsked = (part: Part): boolean =>
    isPlain ? !answers.has(part) : askedKey('sum' in part ? part.sum : part.entry, 'reworded') in verdicts
  const open = parts.filter((part) => isAsked(part) && !isSettled(part))
  const now = parts
    .filter((part) => !open.includes(part))
    .map((part): PartAnswer => {
      const [old, isNew] = [moved?.(part) ?? answers.get(part), isDecided?.(part)]
      if (old && 'sum' in part && !isNew && lapseOf(old, part)) return old
      const answer = answerOf(part, verdicts)
      const basis = isNew ? 'sum' in part && basisOf(part) : old?.basis
      const { title, values, shape } = part
      return {
        answer,
        title,
        values,
        shape,
        basis: ((answer === 'counted' || answer === 'sum') && basis) || '',
      }
    })
  const all = [...now, ...(open.length > 0 ? lost : [])]
  return all.some(isAnswer) ? all : []
}

/** What all of a line is now. A mark on only some of its words ends an earlier answer. */
function lineAnswer(
  block: Block,
  rows: readonly RowPart[],
  { stored, verdicts, plain, hadMark }: Holding,
): (typeof LINE_ANSWERS)[number] | undefined {
  const [old] = LINE_ANSWERS.filter((one) => hasAnswer(stored, block.id, one))
  const listed = withoutRejected(
    rows.map(({ entry }) => entry),
    verdicts,
  )
  const isPlain = plain?.has(block.id)
    ? !listed.some(isMarked)
    : hasAnswer(stored, block.id, 'plain') && listed.length === 0
  if (isPlain) return 'plain'
  if (entryMarksOf(block).length === 0) return old === 'plain' || hadMark?.(block.id) ? undefined : old
  const mark = lineMarkOf(block)
  if (mark === undefined || mark.as === 'checked') return undefined
  const isNew = isWholeLine(block.text, { start: mark.from, end: mark.to })
  return isNew || (old && old !== 'plain') ? mark.as : undefined
}

/** A sum's or a row's own verdicts. They are stored with its answer, because older ones on the same words would overrule it. */
function verdictsOn(part: Part, verdicts: Verdicts): Verdicts {
  const keys = 'sum' in part ? Object.keys(sumVerdicts(part.sum, null)) : [droppedKey(part.entry)]
  return Object.fromEntries(keys.flatMap((key) => (verdicts[key] ? [[key, verdicts[key]]] : [])))
}

/** The verdicts to add, so that the answers to these lines hold as they are now. */
export function holdAnswers(holding: Holding): Verdicts {
  const { text, stored, blocks } = holding
  if (blocks.size === 0) return {}
  const held = answersByBlock(stored)
  const sums = sumParts(linesWithSums(text.plan, text.text), (block) => blocks.has(block))
  const readings = new Map(text.sources().map(({ block, reading }) => [block.id, reading]))
  const changes: Verdicts = {}
  for (const block of text.blocks.filter(({ id }) => blocks.has(id))) {
    const { id } = block
    const [old = [], reading] = [held.get(id), readings.get(id)]
    const rows = reading ? rowParts(reading) : []
    const line = lineAnswer(block, rows, holding)
    const ofSums = old.filter((one) => !isAboutRow(one))
    const parts = [
      ...partAnswers(ofSums, sums.get(id) ?? [], line === 'plain', holding),
      ...(line === 'plain' ? [] : partAnswers(old.filter(isAboutRow), rows, false, holding)),
    ]
    const before = [...LINE_ANSWERS.map((one) => lineKey(id, one)), ...old.map((one) => partKey(id, one))]
    const after = [...(line ? [lineKey(id, line)] : []), ...parts.map((one) => partKey(id, one))]
    for (const key of before) if (stored[key] === 'right' && !after.includes(key)) changes[key] = 'wrong'
    for (const key of after) if (stored[key] !== 'right') changes[key] = 'right'
    if (after.some((key) => key in changes))
      Object.assign(
        changes,
        ...[...(sums.get(id) ?? []), ...rows].map((part) => verdictsOn(part, holding.verdicts)),
      )
  }
  return changes
}
