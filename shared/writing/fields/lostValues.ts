/** The values to write after a new sentence, so that no cell but the title changes. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  emptyField,
  FIELDS_OF,
  hasField,
  hasValues,
  overlap,
  parseField,
  type Reading,
  fieldValuesIn,
} from '#shared/reading/reader/entries.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { type Entry, isWholeBlock, placedOf, sentenceSpanOf, wordsOfField } from './entry.ts'
import { monthsInWords, wordsOfValue } from './fieldWords.ts'
import { isInDoubt } from './readBack.ts'
import type { Renamed } from './rename.ts'
import { wordsInRow } from './row.ts'

type Lang = Plan['lang']
export type Values = Partial<Record<FieldName, string>>

/** Words for a label. The sentence's own may need the rest of it: the 3000元 of 每次3000元, the March of "13 March". */
function wordsToKeep(entry: Entry, reading: Reading, name: FieldName, lang: Lang): string {
  const { target, time } = cellsOf(reading, lang)
  const written = wordsOfField(entry, name)
  const value = name === 'target' ? target : wordsOfValue(reading, name, lang)
  const givesValue = (words: string | null): boolean => {
    const said = parseField(entry.kind, name, words ?? '', entry.context)
    return said !== null && hasValues(reading, said)
  }
  const isSameTime = (words: string | null): boolean =>
    hasValues(
      { ...emptyField(entry.kind, name), ...parseField(entry.kind, name, words ?? '', entry.context) },
      fieldValuesIn(entry.kind, name, reading),
    )
  const months = 'task' in reading ? monthsInWords(reading.months, reading.part, lang) : value
  // 年终评优，12月20日前完成 has its month in other words than its day.
  if (name === 'due')
    return [written, time, reading.time ?? null, months].find(isSameTime) ?? written ?? (time || value)
  const isWhole = (name !== 'budget' && name !== 'target') || !hasField(reading, name) || givesValue(written)
  return (isWhole ? written : null) ?? value
}

/** A lunar festival gives a month only in the plan's year. */
export const festivalOf = (reading: Reading): string | null =>
  'festival' in reading ? reading.festival : null

/** What an entry lost, or got by accident. A value that the words of `title` state is meant. */
function changedValues(before: Entry, after: Entry, lang: Lang, title?: Span): Values {
  const [old, now] = [placedOf(before), placedOf(after)]
  if (old === undefined || now === undefined) return {}
  const changed = FIELDS_OF[before.kind].flatMap((name) => {
    const [words, [span]] = [wordsOfField(before, name), now.spans[name] ?? []]
    const isSame =
      hasValues(now.reading, fieldValuesIn(before.kind, name, old.reading)) &&
      (name !== 'due' ||
        festivalOf(old.reading) === festivalOf(now.reading) ||
        hasField(old.reading, name)) &&
      (words === null || words === wordsOfField(after, name) || (!span && wordsInRow(after, name) !== null))
    const isTyped =
      title &&
      (span ? overlap(span, title) : words === null && hasField(now.reading, name) && isWholeBlock(after))
    // A label would make a cost of a sum that may be an income.
    const isUnsure =
      name === 'budget' && old.reading.doubt?.reason === 'unclear-sum' && !hasField(now.reading, name)
    if (isSame || isTyped || isUnsure || name === 'status') return []
    return [[name, wordsToKeep(before, old.reading, name, lang)] as const]
  })
  return Object.fromEntries(changed)
}

/** If a rename removes another entry, the renamed one inherits its owners and budget, unless the old name held them. */
function inheritedValues(original: Entry, dropped: readonly Entry[], lang: Lang): Values {
  const [own, old] = [placedOf(original), sentenceSpanOf(original)]
  const inherited = dropped.flatMap((entry) =>
    (['owners', 'budget'] as const).flatMap((name) => {
      const one = placedOf(entry)
      const [span] = one?.spans[name] ?? []
      if (
        !own ||
        !one ||
        !span ||
        hasField(own.reading, name) ||
        overlap(span, old) ||
        isInDoubt(entry, name)
      )
        return []
      return [[name, wordsToKeep(entry, one.reading, name, lang)] as const]
    }),
  )
  return Object.fromEntries(inherited)
}

/** `now` is the renamed entry after the others have got their values. */
export const ownLostValues = (
  original: Entry,
  now: Entry,
  { title, dropped }: Renamed,
  lang: Lang,
): Values => ({
  ...changedValues(original, now, lang, title),
  ...inheritedValues(original, dropped, lang),
})

export function othersLostValues(
  original: Entry,
  { others, added, title }: Renamed,
  lang: Lang,
): [Entry, Values][] {
  const old = sentenceSpanOf(original)
  return [
    ...others.map(({ before, now }): [Entry, Values] => [
      now,
      changedValues(before, now, lang, overlap(sentenceSpanOf(before), old) ? title : undefined),
    ]),
    // A sum that the author did not touch must not count twice.
    ...added.map((entry): [Entry, Values] => [entry, { budget: '' }]),
  ]
}
