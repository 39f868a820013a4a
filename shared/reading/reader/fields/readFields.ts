/** What labelled fields say, and which lines give the fields of the line above them. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn, isFieldLine, isLabelledLine, type LabelledField } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { clausesOf } from '../text/clauses.ts'
import { isAuthorLine } from '../phrases/details.ts'
import { quantitiesIn } from '../goals/quantities.ts'
import { parseTime, type TimeConventions } from '../values/time.ts'
import { doubtOf, type EntryKind, FIELDS_OF, type FieldValues, hasValues, parseField } from './values.ts'

/** Fields on the lines below are looked for in this many blocks, which `EVENT_LINES` must cover. */
export const MAX_FIELD_LINES = 6

const holdsOnlyFields = memoizeWeak(
  ({ kind, text }: Block): boolean => kind !== 'heading' && kind !== 'cell' && isFieldLine(text),
)

/** Not 指导思想：…, above a 目标：… that is a section of its own. */
export const mayNameGoal = (line: string): boolean => /^[^：:]{2,80}$/u.test(line)

/** 地点：礼堂 may stand among an entry's fields. */
const isAmongFields = memoizeWeak(
  (block: Block): boolean =>
    !block.monthHeading &&
    !isAuthorLine(block.text) &&
    (holdsOnlyFields(block) || (block.kind === 'paragraph' && isLabelledLine(block.text))),
)

/** The blocks right below a goal or an item that only give its fields. A target makes a goal of a short line. */
export function fieldLinesBelow(blocks: readonly Block[], index: number): Block[] {
  const [own, next] = [blocks[index], blocks[index + 1]]
  if (own === undefined || next === undefined || !isAmongFields(next)) return []
  if (own.kind === 'heading' || own.kind === 'cell' || own.text === '' || holdsOnlyFields(own)) return []
  const below = blocks.slice(index + 1, index + 1 + MAX_FIELD_LINES)
  const isEntry = own.kind === 'goal' || own.kind === 'monthlyItem'
  const end = below.findIndex((one) => !isAmongFields(one) || !(isEntry || holdsOnlyFields(one)))
  const run = end < 0 ? below : below.slice(0, end)
  const lines = run.slice(0, run.findLastIndex(holdsOnlyFields) + 1)
  const hasTarget = (): boolean => lines.some(({ text }) => understood('goal', text).values.comparator)
  return isEntry || (mayNameGoal(own.text) && hasTarget()) ? lines : []
}

/** Whether a field is one of this kind of entry. 目标：入会率95%，建会率90% is several goals, which the rules read. */
export function isFieldOf(kind: EntryKind, text: string, { name, from, to }: LabelledField): boolean {
  if (from === to || !FIELDS_OF[kind].includes(name)) return false
  const words = text.slice(from, to)
  if (name !== 'target' || parseField(kind, name, words) !== null) return true
  const clauses = clausesOf(
    words.replace(/[、和]|(?<= )and(?= )/gu, (sign) => '，'.repeat(sign.length)),
    'comma',
  )
  return clauses.filter(({ start, end }) => quantitiesIn(words.slice(start, end)).length > 0).length < 2
}

/** 下午3点: a time of day, which leaves the date alone. */
export function isClock(words: string): boolean {
  const time = parseTime(words)
  return time?.months === null && time.dates.every(({ day, part, clock }) => clock && !day && !part)
}

/** What fields say together. Words that are not understood say nothing. Of two values the first counts. */
export function valuesOfFields(
  kind: EntryKind,
  text: string,
  fields: readonly LabelledField[],
  context?: TimeConventions,
): { values: FieldValues; doubt: Goal['doubt'] } {
  const values: FieldValues = {}
  const firstWords = new Map<string, string>()
  let doubt: Goal['doubt'] = null
  for (const { name, from, to } of fields) {
    const words = text.slice(from, to)
    const own = parseField(kind, name, words, context) ?? (name === 'owners' ? { owners: [] } : {})
    const first = firstWords.get(name)
    if (own.owners) values.owners = [...new Set([...(values.owners ?? []), ...own.owners])]
    else if (first === undefined) Object.assign(values, own)
    else if (Object.keys(own).length === 0 || !hasValues(values, own))
      doubt = { reason: 'two-values', readings: [first, words] }
    if ('value' in own || own.amount) doubt ??= doubtOf(name, words)
    firstWords.set(name, first ?? words)
  }
  return { values, doubt }
}

/** A text's fields, and the values of those that are understood. */
export function understood(kind: EntryKind, text: string): { fields: LabelledField[]; values: FieldValues } {
  const fields = fieldsIn(text).filter((field) => isFieldOf(kind, text, field))
  return { fields, values: valuesOfFields(kind, text, fields).values }
}

/** Whether a line is a sentence with labelled fields that make it a goal: a target, or any in a goals section. */
export function isLabelledGoal(line: string, inGoals: boolean): boolean {
  const { fields, values } = understood('goal', line)
  return (inGoals ? fields.length > 0 : values.comparator !== undefined) && hasSentence(line, fields)
}

export const hasSentence = (text: string, [first]: readonly LabelledField[]): boolean =>
  /\p{L}{2}/u.test(text.slice(0, first?.start))
