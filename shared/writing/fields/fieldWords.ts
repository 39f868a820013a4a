/** Values as the words that give them. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import { langOf } from '#shared/plan/blocks/lang.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  FIELDS_OF,
  hasValues,
  isDoubtful,
  kindOf,
  type Reading,
  fieldValuesIn,
} from '#shared/reading/reader/entries.ts'
import { formatAmount, formatDeadline, formatMonths } from '#shared/reading/render/notes.ts'

type Lang = Plan['lang']

export const UNDECIDED: Record<Lang, string> = { 'zh-Hans': '待定', 'zh-Hant': '待定', en: 'to be decided' }

/** Fields are written in the sentence's language, and in the plan's script. */
export function langFor(sentence: string, { lang }: Plan): Lang {
  const own = /\p{L}/u.test(sentence) ? langOf([sentence]) : lang
  return own === 'en' && /\p{Script=Han}/u.test(sentence) ? lang : own === 'en' || lang === 'en' ? own : lang
}

const list = (parts: readonly string[], lang: Lang): string => parts.join(lang === 'en' ? ', ' : '、')

export const monthsInWords = (
  months: readonly number[],
  part: Parameters<typeof formatMonths>[1],
  lang: Lang,
): string =>
  list(
    months.map((month) => formatMonths([month], part, lang)),
    lang,
  )

/** Words that give another entry this one's value; '' if it has none. */
export function wordsOfValue(reading: Reading, name: FieldName, lang: Lang): string {
  // A cell's figure leaves its unit to the column.
  if (name === 'budget' && reading.amount) return formatAmount(reading.amount, lang)
  const written = isCorrected(reading, name) ? undefined : reading.words?.[name]
  if (written !== undefined) return written
  if (name === 'owners') return list(reading.owners, lang)
  if ('metric' in reading) return name === 'due' ? formatDeadline(reading.deadline, lang) : ''
  if (name === 'due') return monthsInWords(reading.months, reading.part, lang)
  if (name === 'frequency') return reading.recurrence?.text ?? ''
  return name === 'status' && reading.pending ? UNDECIDED[lang] : ''
}

/** The fields that both readings can have, and in which they differ. */
export const differingFields = (before: Reading, after: Reading): FieldName[] =>
  FIELDS_OF[kindOf(after)].filter(
    (name) =>
      FIELDS_OF[kindOf(before)].includes(name) &&
      // Writing a doubtful sum as a budget would count it.
      !(name === 'budget' && isDoubtful(before)) &&
      !hasValues(after, fieldValuesIn(kindOf(before), name, before)),
  )
