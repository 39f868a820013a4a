/** Between the form's fields, which hold words, and the values that the typed plan and corrections have. */
import type { FieldName } from '#shared/plan/fields.ts'
import {
  correct,
  type Fix,
  type FixField,
  type FixFields,
  type Said,
  sumFix,
  withoutFields,
} from '#shared/plan/fix.ts'
import { ENGLISH_MONTHS } from '#shared/plan/lang.ts'
import { narrow } from '#shared/plan/numerals.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import {
  type EntryKind,
  type FieldValues,
  hasValues,
  namesIn,
  parseField,
} from '#shared/reading/reader/fields/values.ts'
import { type Entry, valuesIn, wordsOfField } from '#shared/reading/reader/fields/writeFields.ts'
import { formatAmount } from '#shared/reading/render/notes.ts'
import { FIX_FIELDS, type FixField as RequestedField, LABELLED_AS } from '../../editor/readings/fixRequest.ts'
import { deadlineWords } from '../../editor/readings/targetWords.ts'
import { readingWords } from '../../i18n/readings.ts'
import { fixWords } from './messages.ts'

type Lang = Plan['lang']
export type Reading = Goal | MonthlyItem

/** A field's name in requests and messages. */
export const requestedField = (kind: EntryKind, name: FieldName): RequestedField =>
  FIX_FIELDS.find((field) => LABELLED_AS[field] === name && (field !== 'deadline' || kind === 'goal')) ??
  'figure'

/** A field's value in words that read as it again; '' if it has none. */
export function formatField(name: FieldName, values: FieldValues, lang: Lang): string {
  const words = readingWords[lang]
  const { comparator = '=', value = null, valueMax = null, unit, months = [], part = null, time } = values
  switch (name) {
    case 'target':
      if (comparator === 'zero') return words.zero
      if (value === null) return comparator === 'all' ? words.all : ''
      return formatAmount(
        { comparator: comparator === 'all' ? '=' : comparator, value, valueMax, unit: unit ?? '' },
        lang,
      )
    case 'due':
      if (time && parseField('monthlyItem', name, time) !== null) return time
      return (
        deadlineWords(values.deadline ?? null, words) ??
        words.list(months.map((month) => (part === null ? words.month(month) : words.monthPart(month, part))))
      )
    case 'frequency':
      return values.recurrence?.text ?? ''
    case 'status':
      return values.pending === true ? fixWords[lang].undecided : ''
    case 'owners':
      return words.list(values.owners ?? [])
    case 'budget':
      return values.amount ? formatAmount(values.amount, lang) : ''
  }
}

/** What a field shows: the text's own words, unless the value comes from a heading or a correction. */
export function shownWords(entry: Entry, name: FieldName, reading: Reading | undefined, lang: Lang): string {
  const words = wordsOfField(entry, name)
  const formatted = formatField(name, reading ?? {}, lang)
  const values = words === null ? null : parseField(entry.kind, name, words)
  if (values?.time === null) delete values.time
  return words !== null && (values === null ? formatted === '' : hasValues(reading ?? {}, values))
    ? words
    : formatted
}

const MONTH_NAME = new RegExp(
  `\\b(?:${ENGLISH_MONTHS.map((name) => `${name}|${name.slice(0, 3)}`).join('|')})\\b`,
  'giu',
)

/** What was typed, as it is written: 6 is 6月, a bare figure gets `unit`, and names have its separator. */
export function tidy(
  kind: EntryKind,
  name: FieldName,
  typed: string,
  lang: Lang,
  unit: string | null,
): string {
  const words = narrow(typed)
    .replace(/\s+/gu, ' ')
    .trim()
    .replace(/[。；;，,、]$/u, '')
  if (name === 'owners') return readingWords[lang].list(namesIn(words))
  const isBare =
    name === 'target'
      ? /^[\d.,]+[万萬]?$/u.test(words)
      : name === 'budget' && parseField(kind, name, words) === null
  if (isBare && unit !== null)
    return /^\p{Sc}$/u.test(unit)
      ? words.replace(/(?=\d)/u, unit)
      : words.replace(
          /(?<=[\d万萬千百十])(?=以[上下内內]$|左右$|$)/u,
          /^[a-z]/iu.test(unit) ? ` ${unit}` : unit,
        )
  if (name !== 'due') return words
  if (/^[\d、,./ -]+$/u.test(words))
    return formatField(name, parseField(kind, name, words) ?? {}, lang) || words
  return words.replace(MONTH_NAME, (month) => month.charAt(0).toUpperCase() + month.slice(1))
}

/** The keys of a correction that a field covers. */
export const fixKeys = (kind: EntryKind, name: FieldName): FixField[] =>
  Object.keys(valuesIn(kind, name, undefined)).filter((key): key is FixField => key !== 'time')

/** Values as a correction stores them, within its limits. */
function fixFieldsOf({ amount, unit, owners, recurrence, ...rest }: FieldValues): FixFields {
  return {
    ...rest,
    unit: unit?.slice(0, 20) ?? null,
    owners: (owners ?? []).slice(0, 20).map((name) => name.slice(0, 60)),
    recurrence: recurrence ? { ...recurrence, text: recurrence.text.slice(0, 60) } : null,
    amount: amount ? sumFix(amount) : null,
  }
}

/**
 * The block's corrections once these values are to be read. A value is a correction unless the text gives it anyway.
 * Other fields keep their `current` correction, which a colleague may have changed meanwhile.
 */
export function withCorrections(
  current: Fix,
  values: FieldValues,
  uncorrected: readonly Said[],
  index = 0,
): Fix {
  const keys = Object.keys(values).filter((key): key is FixField => key !== 'time')
  const [wanted, automatic] = [fixFieldsOf(values), fixFieldsOf(uncorrected[index] ?? {})]
  const differing = keys.filter((key) => JSON.stringify(wanted[key]) !== JSON.stringify(automatic[key]))
  return correct(
    withoutFields(current, keys, uncorrected, index),
    Object.fromEntries(differing.map((key) => [key, wanted[key]])),
    uncorrected,
    index,
  )
}
