/**
 * Finds the sentences that state another value than their entry has, as in 由王芳负责…（负责人：李红）. A paper with an
 * annex would print both. A miss costs more than a false alarm here, because the author dismisses one in a step.
 * A range that includes the value agrees with it, as do parts or a rate that come to it, and another entry's words.
 */
import type { Front } from '#shared/plan/blocks/block.ts'
import { planRange } from '#shared/plan/calendar/spans.ts'
import type { Finding } from '#shared/plan/check/check.ts'
import {
  type FieldName,
  fieldsIn,
  isBlankValue,
  tailsIn,
  withoutBracketedFields,
} from '#shared/plan/fields/fields.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { allAbout, decidedBlocks } from '#shared/plan/decisions/decisions.ts'
import { areWordsRight } from '#shared/plan/decisions/parts.ts'
import {
  doubtedField,
  FIELDS_OF,
  hasValues,
  isGuessedFrequency,
  isTimeInName,
  kindOf,
  overlap,
  type Reading,
  fieldValuesIn,
} from '../../reader/entries.ts'
import { ANY_YEAR, nameFinder, namesIn } from '../../reader/values.ts'
import type { BlockSource, PlanReading } from '../../reader/read.ts'
import type { Span } from '../../reader/text.ts'
import { cellsOf } from '../../table/cells.ts'
import { statementAgrees, type Setting } from './agreement.ts'
import { mentionFinder } from './mentions.ts'
import { restatementsOf } from './restatements.ts'
import {
  nameAt,
  statedAgents,
  statedFigures,
  statedFrequencies,
  statedNothing,
  statedOwners,
  statedSeasons,
  statedSums,
  statedTimes,
  type Statement,
  wordsLike,
} from './statements.ts'
import {
  isEntered,
  isLabelled,
  mayBeBudget,
  memoizeBySource,
  COMPARED_NEIGHBOURS,
  type StatementSubject,
  subjectsOf,
} from './subjects.ts'

export type Contradiction = Finding & { kind: 'contradiction'; entry: Reading }

/** An entry is compared with this many statements of a field, which keeps a long block linear. */
const MAX_STATEMENTS = 40

const labelsOf = memoizeBySource(({ block, context }) =>
  fieldsIn(block.text + context.below).map(({ name, start, to }) => ({ name, start, end: to })),
)
const statementsOf = memoizeBySource(({ block, context }) => {
  const text = withoutBracketedFields(block.text)
  const times = statedTimes(text, context)
  return {
    text,
    stated: [...times, ...statedSums(text, times), ...statedNothing(text), ...statedOwners(text)],
  }
})
const bracketedOf = memoizeBySource(({ block: { text } }) =>
  tailsIn(text).flatMap(({ isBracketed, fields }) => (isBracketed ? fields : [])),
)

/** What the bracketed fields that no entry has state. They stay in the printed sentence, as after their entry was rejected. */
function statementsInLeftovers(source: BlockSource, entries: readonly Reading[]): Statement[] {
  const { block, context } = source
  return bracketedOf(source).flatMap(({ name, from, to }) => {
    const value = block.text.slice(from, to)
    if (isBlankValue(value) || entries.some(({ words, time }) => `${words?.[name]} ${time}`.includes(value)))
      return []
    const stated = {
      due: () => statedTimes(value, context),
      budget: () => statedSums(value),
      owners: () => namesIn(value).map((one) => nameAt(one, 0)),
      frequency: () => statedFrequencies(value),
      target: () => statedFigures(value),
      status: () => [],
    }[name]()
    return stated.map((one) => ({ ...one, start: from + one.start, end: from + one.end }))
  })
}

/** These are slow to find. They matter only beside an entered target or frequency, and as the count of a rate. */
const figuresOf = memoizeBySource((source): Statement[] => {
  const { text } = statementsOf(source)
  return [...statedFigures(text), ...statedFrequencies(text)]
})

/** Whether the entry has a value that the reader did not find in its sentence. */
function isFromElsewhere(
  subject: StatementSubject,
  field: FieldName,
  { block, context }: BlockSource,
  front: Front,
): boolean {
  const { entry, placed } = subject
  const kind = kindOf(entry)
  if (!FIELDS_OF[kind].includes(field)) return false
  if (isEntered(subject, field, front)) return true
  const isCorrected = entry.fixed.length > 0 && !hasValues(entry, fieldValuesIn(kind, field, placed.reading))
  // Without the annex, the last look lists the corrections that are not printed.
  if (isCorrected) return front.fields === 'annex' || field === 'owners' || field === 'budget'
  // A doubt asks about the other value already.
  if (kind === 'goal' || doubtedField(entry) === field) return false
  if (field === 'due') return !placed.spans.due && Boolean((context.cell ?? block).months?.length)
  if (field === 'owners') return !placed.spans.owners && Boolean(context.cell?.owner)
  return field === 'budget' && Boolean(entry.amount && context.cell?.amount)
}

const contains = (outer: Span, inner: Span): boolean => outer.start <= inner.start && inner.start < outer.end

/** The figures of an entry that have no typed value: a target such as 1:10, and the count in 1000元×20户. */
function unreadFigures(entry: Reading): { field: FieldName; words: string }[] {
  const { target, budget = '' } = entry.words ?? {}
  const counts = budget.match(/(?<=[×*] ?)\d+ ?\p{L}+/gu) ?? []
  return [
    ...(target && 'metric' in entry && entry.value === null
      ? [{ field: 'target' as const, words: target }]
      : []),
    ...counts.map((words) => ({ field: 'budget' as const, words })),
  ]
}

/** Whether a statement is the value of its block's only label for that field, which it cannot contradict. */
function isOnlyLabel(statement: Statement, source: BlockSource): boolean {
  const [label, other] = labelsOf(source).filter(({ name }) => name === statement.field)
  return label !== undefined && other === undefined && contains(label, statement)
}

/** Whether a statement is another entry's words, or the figure of a goal. */
function isAccountedFor(
  statement: Statement,
  own: StatementSubject,
  near: readonly StatementSubject[],
  setting: Setting,
): boolean {
  return near.some((other) => {
    const { entry, placed } = other
    if (placed.spans[statement.field]?.some((span) => span.label !== undefined && overlap(span, statement)))
      return true
    const isFigure =
      statement.field === 'budget' && 'metric' in entry && entry.value === statement.amount.value
    if (other === own) return isFigure
    if (isFigure && !mayBeBudget(entry)) return true
    const [isOwn, isTheirs] = [contains(own.placed, statement), contains(placed, statement)]
    // A goal without a budget does not account for a sum: it may have been read from that sum alone.
    const isLeft = statement.field === 'budget' && 'metric' in entry && !entry.amount
    if (!isOwn && isTheirs && !overlap(placed, own.placed) && !isLeft) return true
    // A goal that was read from the same words as an item has only inherited the item's old value.
    // A clause of their sentence that is neither's, such as 由王芳负责, is about both.
    const mayBeTheirs = overlap(placed, own.placed)
      ? isTheirs && placed.start > own.placed.start
      : !isOwn && (isTheirs || !contains(own.sentence, statement))
    return (
      mayBeTheirs &&
      statement.field !== 'target' &&
      FIELDS_OF[kindOf(entry)].includes(statement.field) &&
      statementAgrees(statement, other, [statement], setting)
    )
  })
}

/** 教师节慰问 names an occasion, and `check` compares that with its month. 春节前夕 is a time. */
function isOccasion(statement: Statement, { entry, placed }: StatementSubject): boolean {
  const dates = statement.field === 'due' ? statement.readings.flatMap((time) => time.dates) : null
  if (!dates?.every(({ isFestival }) => isFestival)) return false
  if (!isLabelled(placed, 'due')) return true
  const isInMonth =
    'festival' in entry && entry.festival !== null && entry.months.length === 1 && entry.time === null
  return isInMonth && dates.every(({ qualifier }) => qualifier === undefined)
}

/** The words that a correction has answered: a guess, or a frequency that the author said is none. */
function isAnswered(statement: Statement, { placed, shown }: StatementSubject, text: string): boolean {
  if (statement.field === 'owners') return statement.isGuess === true
  if (!contains(placed, statement)) return false
  if (statement.field === 'due') return isTimeInName(text, statement)
  return statement.field === 'frequency' && (shown.frequency === '' || isGuessedFrequency(text, statement))
}

/** Whether a time is among words that the author entered as the sentence has them: "before the autumn half-term". */
function isInEnteredTime(
  statement: Statement,
  { scope, shown: { due } }: StatementSubject,
  text: string,
): boolean {
  if (statement.field !== 'due') return false
  const at = text.slice(scope.start, scope.end).toLowerCase().indexOf(due.toLowerCase())
  return at >= 0 && scope.start + at <= statement.start && statement.end <= scope.start + at + due.length
}

/** 春季踏青，秋季登山: where the entry's own words name a season, another clause's is about other work. */
const isOthersSeason = (
  statement: Statement,
  { placed }: StatementSubject,
  all: readonly Statement[],
): boolean =>
  'isSeason' in statement &&
  !contains(placed, statement) &&
  all.some((one) => 'isSeason' in one && contains(placed, one))

/** What an entry's row has in its own columns. A cell that other work takes is theirs. */
function statementsInRow({ context }: BlockSource, near: readonly StatementSubject[]): Statement[] {
  const { cell } = context
  if (cell === null) return []
  const isShared = (field: FieldName): boolean =>
    near.some(({ entry, placed }) => kindOf(entry) !== 'goal' && !isLabelled(placed, field))
  const { amount, owner, unit, words } = cell
  return [
    ...statedTimes(words, context),
    ...statedFrequencies(words),
    ...(amount === null || isShared('budget')
      ? []
      : statedSums(/^[^\p{Sc}]*\d$/u.test(amount) ? amount + unit : amount)),
    ...(owner === null || isShared('owners') ? [] : namesIn(owner).map((name) => nameAt(name, 0))),
  ]
}

const rowOf = ({ block: { cell } }: BlockSource): string => (cell ? `${cell.table} ${cell.row}` : '')

/** The remarks of an entry's row: the cells with words that give it no value, and have no entry. */
function remarksIn(row: readonly BlockSource[], { context: { cell } }: BlockSource): BlockSource[] {
  const columns = [cell?.timeCell, cell?.ownerCell, cell?.amountCell]
  return row.filter(
    ({ block, reading }) =>
      !columns.includes(block.id) &&
      reading.goals.length + reading.monthly.length === 0 &&
      /\p{L}/u.test(block.text),
  )
}

/** The statements in each subject's scope. Both lists are in text order. */
function statementsAbout(
  subjects: readonly StatementSubject[],
  statements: readonly Statement[],
): Statement[][] {
  const about = subjects.map((): Statement[] => [])
  const whole = subjects.findIndex(({ entry }) => entry.source === 'block')
  let at = 0
  for (const statement of statements) {
    while ((subjects[at + 1]?.placed.start ?? Infinity) <= statement.start) at += 1
    const near = Array.from(
      { length: 2 * COMPARED_NEIGHBOURS + 1 },
      (_, step) => at - COMPARED_NEIGHBOURS + step,
    )
    for (const index of new Set([whole, ...near])) {
      const scope = subjects[index]?.scope
      if (scope && contains(scope, statement)) about[index]?.push(statement)
    }
  }
  return about
}

/** The open contradictions of a plan, in text order: one for each entry and field. `members` are people's names. */
export function contradictionsOf(whole: PlanReading, members: readonly string[] = []): Contradiction[] {
  const { front, plan, text, sources } = whole
  const entries = Map.groupBy<string, Reading>([...plan.monthly, ...plan.goals], ({ block }) => block)
  const setting = { range: planRange(plan) ?? ANY_YEAR, conventions: text.conventions }
  const findNames = nameFinder(
    plan,
    members,
    allAbout('name', front.decisions).map(({ name }) => name),
  )
  const knownNamesIn = (words: string): Statement[] =>
    findNames(words).map(({ start, end }) => nameAt(words.slice(start, end), start))
  const judged = decidedBlocks(front.decisions)
  const rows = Map.groupBy(sources(), rowOf)
  const statementsIn = (source: BlockSource, hasEntered: boolean): Statement[] => {
    const { text: prose, stated } = statementsOf(source)
    const read = [...stated, ...knownNamesIn(prose)]
    if (!hasEntered) return read
    const { block, reading } = source
    const needsFigures =
      block.kind === 'cell' ||
      judged.has(block.id) ||
      Boolean(block.fix) ||
      labelsOf(source).some(({ name }) => name === 'target' || name === 'frequency') ||
      [...stated, ...reading.monthly].some((one) => 'amount' in one && one.amount?.per !== undefined)
    return [
      ...read,
      ...statedSeasons(prose, read),
      ...statedAgents(prose, read),
      ...(needsFigures ? figuresOf(source) : []),
    ]
  }
  const mentionsOf = mentionFinder(sources(), entries)
  /** What other sentences say about an entry that they name. Each is quoted whole, so that the author finds it. */
  const statementsElsewhere = ({ entry }: StatementSubject): Statement[] =>
    mentionsOf(entry).flatMap(({ source, sentence }) =>
      statementsIn(source, false)
        .filter((one) => contains(sentence, one))
        .map((one) => ({ ...one, quote: source.block.text.slice(sentence.start, sentence.end) })),
    )
  const inBlock = (source: BlockSource): Contradiction[] => {
    const { block, context } = source
    const own = entries.get(block.id) ?? []
    if (own.length === 0) return []
    const hasEntered = judged.has(block.id) || Boolean(block.fix) || labelsOf(source).length > 0
    if (!(hasEntered || block.months?.length || context.cell)) return []
    const statements = [...statementsIn(source, hasEntered), ...statementsInLeftovers(source, own)].toSorted(
      (a, b) => a.start - b.start,
    )
    const isQuiet =
      !context.cell &&
      statements.every((one) => isOnlyLabel(one, source)) &&
      own.every((entry) => unreadFigures(entry).length === 0)
    if (isQuiet && own.every((entry) => !hasEntered || mentionsOf(entry).length === 0)) return []
    const subjects = subjectsOf(source, own, plan.lang, front)
    const remarks = hasEntered && context.cell ? remarksIn(rows.get(rowOf(source)) ?? [], source) : []
    const inRemarks = remarks.flatMap((one) => statementsIn(one, true))
    return statementsAbout(subjects, statements).flatMap((about, at) => {
      const subject = subjects[at]
      if (subject === undefined) return []
      const near = subjects.slice(Math.max(0, at - COMPARED_NEIGHBOURS), at + 1 + COMPARED_NEIGHBOURS)
      const apart =
        hasEntered && kindOf(subject.entry) !== 'goal'
          ? [...statementsInRow(source, near), ...inRemarks, ...statementsElsewhere(subject)]
          : []
      const outside = apart.filter(({ field }) => isEntered(subject, field, front))
      const counts = apart.filter(({ field }) => field === 'target')
      const byField = Map.groupBy([...about, ...outside], ({ field }) => field)
      const all = [...byField.values()].flatMap((list) => list.slice(0, MAX_STATEMENTS))
      const isExplained = (one: Statement): boolean =>
        isAnswered(one, subject, block.text) ||
        isInEnteredTime(one, subject, block.text) ||
        isOthersSeason(one, subject, all) ||
        isAccountedFor(one, subject, near, setting)
      const others = all.filter(
        (one) =>
          ('isSeason' in one
            ? isEntered(subject, 'due', front)
            : isFromElsewhere(subject, one.field, source, front)) &&
          !isOccasion(one, subject) &&
          !statementAgrees(one, subject, outside.includes(one) ? [one, ...counts] : all, setting) &&
          (outside.includes(one) || !isExplained(one)),
      )
      const prose = statementsOf(source).text.slice(subject.scope.start, subject.scope.end)
      const alike = unreadFigures(subject.entry).flatMap(({ field, words: value }) =>
        isEntered(subject, field, front) ? wordsLike(prose, value).map((words) => ({ field, words })) : [],
      )
      return Array.from(
        Map.groupBy([...others, ...alike], ({ field }) => field),
        ([field, list]) => contradiction(subject.entry, field, subject.shown[field], list),
      )
    })
  }
  const isOpen = ({ judged: key }: Contradiction): boolean => !areWordsRight(key, front.decisions)
  const restated = Map.groupBy(
    restatementsOf(whole, setting).map(([item, { quote }]) =>
      contradiction(item, 'due', cellsOf(item, plan.lang).time, [{ words: quote }]),
    ),
    ({ entry }) => entry.block,
  )
  return sources().flatMap((source) => {
    const own = inBlock(source).filter(isOpen)
    const isNew = ({ entry }: Contradiction): boolean =>
      !own.some((one) => one.entry === entry && one.field === 'due')
    return [...own, ...(restated.get(source.block.id) ?? []).filter((one) => isOpen(one) && isNew(one))]
  })
}

function contradiction(
  entry: Reading,
  field: FieldName,
  shown: string,
  list: readonly Pick<Statement, 'words' | 'quote'>[],
): Contradiction {
  const { block, quote } = entry
  const stated = [...new Set(list.map(({ words, quote: sentence }) => sentence ?? words))]
  const value = isBlankValue(shown) ? '' : shown
  // A decision's hash ignores years, so unhashed it would not tell 2000元 from 2050元.
  const judged = { block, metric: field, quote: hashOf([...stated, value].join('\n')).toString(36) }
  return { kind: 'contradiction', block, quote, entry, field, stated, value, judged }
}
