/** Labelled fields are certain. The rules read only the rest of the text, and the fields replace what they find. */
import type { Block } from '#shared/plan/block.ts'
import { fieldDeletions, fieldsIn, isFieldLine, type LabelledField, runsOf } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { isPending } from '../items/items.ts'
import { recordOf } from '../items/records.ts'
import { amountIn } from '../phrases/amounts.ts'
import { trimTrailing } from '../phrases/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { peopleIn } from '../phrases/people.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { doubtOf, type EntryKind, type FieldValues, hasValues, parseField } from './values.ts'

type Readings = { goals: Goal[]; monthly: MonthlyItem[] }

/** Fields on the lines below are looked for in this many blocks, which `EVENT_LINES` must cover. */
export const MAX_FIELD_LINES = 6

/** More is no tail, and would take quadratic time. */
const MAX_FIELDS = 24

const holdsOnlyFields = memoizeWeak(
  ({ kind, text }: Block): boolean => kind !== 'heading' && kind !== 'cell' && isFieldLine(text),
)

/** Not 指导思想：…, above a 目标：… that is a section of its own. */
export const mayNameGoal = (line: string): boolean => /^[^：:]{2,80}$/u.test(line)

/** The blocks right below a goal or an item that only give its fields. A target makes a goal of a short line. */
export function fieldLinesBelow(blocks: readonly Block[], index: number): Block[] {
  const [own, next] = [blocks[index], blocks[index + 1]]
  if (own === undefined || next === undefined || !holdsOnlyFields(next)) return []
  if (own.kind === 'heading' || own.kind === 'cell' || own.text === '' || holdsOnlyFields(own)) return []
  const below = blocks.slice(index + 1, index + 1 + MAX_FIELD_LINES)
  const end = below.findIndex((one) => !holdsOnlyFields(one) || one.monthHeading)
  const lines = end < 0 ? below : below.slice(0, end)
  const isEntry = own.kind === 'goal' || own.kind === 'monthlyItem'
  const hasTarget = (): boolean => lines.some(({ text }) => understood('goal', text).values.comparator)
  return isEntry || (mayNameGoal(own.text) && hasTarget()) ? lines : []
}

/** The fields whose values are understood, and what they say together. Of two values the first counts. */
export function understood(
  kind: EntryKind,
  text: string,
): { fields: LabelledField[]; values: FieldValues; doubt: Goal['doubt'] } {
  const wordsOf = ({ from, to }: LabelledField): string => text.slice(from, to)
  const fields = fieldsIn(text).filter((field) => parseField(kind, field.name, wordsOf(field)) !== null)
  const names = runsOf(text, fields).flatMap((run) => [...new Set(run.map(({ name }) => name))])
  // 甲（负责人：王芳）；乙（负责人：李红）: each clause has its own, which is for the rules.
  if (new Set(names).size < names.length || fields.length > MAX_FIELDS)
    return { fields: [], values: {}, doubt: null }
  let values: FieldValues = {}
  let doubt: Goal['doubt'] = null
  for (const field of fields) {
    const own = parseField(kind, field.name, wordsOf(field)) ?? {}
    const first = fields.find(({ name }) => name === field.name) ?? field
    if (own.owners) values.owners = [...new Set([...(values.owners ?? []), ...own.owners])]
    else if (first === field) values = { ...values, ...own }
    else if (!hasValues(values, own)) doubt = { reason: 'two-values', readings: [first, field].map(wordsOf) }
    doubt ??= doubtOf(field.name, wordsOf(field))
  }
  return { fields, values, doubt }
}

/** Whether a line is a sentence with labelled fields that make it a goal: a target, or any in a goals section. */
export function isLabelledGoal(line: string, inGoals: boolean): boolean {
  const { fields, values } = understood('goal', line)
  return (inGoals ? fields.length > 0 : values.comparator !== undefined) && hasSentence(line, fields)
}

const hasSentence = (text: string, [first]: readonly LabelledField[]): boolean =>
  /\p{L}{2}/u.test(text.slice(0, first?.start))

/** 经费3万元, a budget of £500. */
const BUDGET = /(?:经费|预算|\bbudget\b)(?:[^，。；;,]|,\d){1,24}/iu

/** The budget that a goal's sentence names, unless that sum is its target. */
function budgetIn(text: string, goals: readonly Goal[]): Goal['amount'] {
  const { index = 0, 0: words = '' } = BUDGET.exec(toSimplified(text)) ?? {}
  const amount = amountIn(text.slice(index, index + words.length))
  return amount === null || goals.some(({ value }) => value === amount.value) ? undefined : amount
}

/** The day of a deadline: 15 June. */
const dayIn = (text: string, { deadline }: Goal): string | null =>
  monthPhrases(text)
    .findLast(({ months }) => months.includes(deadline?.month ?? 0))
    ?.time?.replace(/\.$/u, '') ?? null

/** Those who only help (协办：团委) stay beside the labelled owners. */
function withHelpers(owners: readonly string[], sentence: string): string[] {
  const named = peopleIn(sentence)
  return [...new Set([...owners, ...(named.owner === null ? named.owners : [])])]
}

/** Reads a text without its fields. Quotes and offsets refer to the text as written. */
function readAround<T extends Readings>(
  text: string,
  fields: readonly LabelledField[],
  read: (text: string) => T,
): { sentence: string; readings: T } {
  const cuts = fieldDeletions(text, fields)
  const kept = [...Array(text.length).keys()].filter(
    (at) => !cuts.some((cut) => cut.from <= at && at < cut.to),
  )
  const sentence = kept.map((at) => text[at]).join('')
  const place = <R extends Goal | MonthlyItem>(one: R): R => {
    const [start = 0, last = 0] = [kept[one.start], kept[one.start + one.quote.length - 1]]
    return { ...one, start, quote: text.slice(start, last + 1) }
  }
  const found = read(sentence)
  return {
    sentence,
    readings: { ...found, goals: found.goals.map(place), monthly: found.monthly.map(place) },
  }
}

/** Reads a block with `read`, and applies the fields in its text and `below` it. */
export function withFields<T extends Readings>(block: Block, below: string, read: (text: string) => T): T {
  const { id, kind } = block
  if (kind === 'heading' || kind === 'cell') return read(block.text)
  const text = block.text + below
  const { fields, values, doubt } = understood(kind === 'monthlyItem' ? kind : 'goal', text)
  const { comparator, value = null, valueMax = null, unit = null, deadline, time = null, owners } = values
  const hasFields = fields.length > 0 && hasSentence(text, fields)
  if (!hasFields && kind !== 'goal') return read(block.text)
  // A record names its task by a label too, and prose without a target may need its date to be a task.
  const isCut =
    hasFields && (kind === 'monthlyItem' ? recordOf(block.text) === null : kind === 'goal' || comparator)
  const own = fields.filter(({ to }) => to <= block.text.length)
  const { sentence, readings } = isCut
    ? readAround(block.text, own, read)
    : { sentence: block.text, readings: read(block.text) }
  const people = owners && { owners: withHelpers(owners, sentence) }

  if (kind === 'monthlyItem') {
    const lead = fields.find(({ name }) => name === 'owners')
    // A task keeps all its words, its fields included.
    const [whole] = isCut && readings.monthly.length === 1 ? read(block.text).monthly : []
    const monthly = readings.monthly.map((item) => ({
      ...item,
      task: whole?.task ?? item.task,
      ...values,
      ...people,
      ...(lead && { owner: text.slice(lead.from, lead.to) }),
      ...(isCut && { start: 0, quote: block.text, pending: item.pending || isPending(text) }),
      time: time ?? (values.months && monthPhrases(item.time ?? '').length > 0 ? null : item.time),
      doubt: doubt ?? (values.amount ? null : item.doubt),
    }))
    return { ...readings, monthly }
  }
  const quote = trimTrailing(block.text.slice(0, fieldDeletions(block.text, own)[0]?.from), '。.；;，,：:')
  const [found] = readings.goals
  const goals: Goal[] =
    comparator === undefined || !hasFields
      ? readings.goals
      : [
          {
            block: id,
            start: 0,
            quote,
            source: kind === 'goal' ? 'block' : 'prose',
            metric: quote,
            comparator,
            value,
            valueMax,
            unit,
            deadline: found?.deadline ?? null,
            owners: found?.owners ?? peopleIn(sentence).owners,
            doubt: null,
            fixed: [],
          },
        ]
  const amount = values.amount ?? (isCut || kind === 'goal' ? budgetIn(sentence, goals) : undefined)
  return {
    ...readings,
    // A goal's date is its deadline, and no task.
    monthly: isCut ? readings.monthly.filter(({ months }) => months.length === 0) : readings.monthly,
    goals: goals.map((goal, index) => {
      const day = deadline ? time : kind === 'goal' ? dayIn(sentence, goal) : null
      return {
        ...goal,
        ...people,
        deadline: deadline ?? goal.deadline,
        doubt: doubt ?? goal.doubt,
        ...(day !== null && { time: day }),
        // On the block's first goal only, so that budgets can be added up.
        ...(amount && index === 0 && { amount }),
      }
    }),
  }
}
