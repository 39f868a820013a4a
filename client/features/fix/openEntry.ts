/** A goal or an item as it was when its fields were opened. Every save is a change from that. */
import type { FieldName } from '#shared/plan/fields.ts'
import { langOf } from '#shared/plan/lang.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  type Entry,
  entryIn,
  newEntry,
  sentenceOf,
  spansOf,
  wordsOfField,
} from '#shared/reading/reader/fields/entry.ts'
import { FIELDS_OF } from '#shared/reading/reader/fields/values.ts'
import { type Conventions, conventionsOf } from '#shared/reading/reader/phrases/conventions.ts'
import type { Reading } from '#shared/reading/reader/fields/spans.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import type { EntryRef, NewEntry } from '../../editor/readings/fixRequest.ts'
import { isCorrected, typedWords } from '../../editor/readings/targetWords.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { uncorrectedReadings } from './automatic.ts'
import { formatField } from './fieldWords.ts'

export type OpenedField = {
  name: FieldName
  /** The text's own words, unless the value comes from a heading or a correction. */
  shown: string
  /** What the text says by itself, if the field was corrected. */
  automatic: string | null
  /** Where its words stand. `row` is another cell of a table row. */
  place: 'label' | 'sentence' | 'row' | null
}

export type OpenedEntry = EntryRef & {
  adding: NewEntry | undefined
  typed: TypedPlanState
  /** `year` is that of the whole period, if it has only one. */
  conventions: Conventions & { year: number | null }
  entry: Entry
  reading: Reading | undefined
  /** 做什么. */
  sentence: string
  fields: OpenedField[]
}

/** Fields are written in the sentence's language, and in the plan's script. */
export function langFor(sentence: string, { lang }: Plan): Plan['lang'] {
  const own = /\p{L}/u.test(sentence) ? langOf([sentence]) : lang
  return own === 'en' && /\p{Script=Han}/u.test(sentence) ? lang : own === 'en' || lang === 'en' ? own : lang
}

/** Null if the entry no longer exists. */
export function openEntry(
  typed: TypedPlanState,
  { block, kind, index, adding }: EntryRef & { adding?: NewEntry },
): OpenedEntry | null {
  const { front, blocks, plan } = typed
  const entry = adding ? newEntry(kind, adding.months) : entryIn(front, blocks, block, kind, index)
  if (entry === null) return null
  const { start, end } = sentenceOf(entry)
  const sentence = entry.text.slice(start, end)
  const lang = langFor(sentence, plan)
  const [first, last] = [plan.period.from?.slice(0, 4), plan.period.to?.slice(0, 4)]
  const conventions = {
    ...conventionsOf(blocks, front.period),
    year: first && first === last ? Number(first) : null,
  }
  const reading = readingAt(plan, { block, kind, index })
  if (reading === undefined && index > 0) return null
  const row = entry.context.cell
  const cells: Partial<Record<FieldName, string | null>> = {
    owners: row?.owner ?? null,
    budget: row?.amount ?? null,
  }
  const spans = spansOf(entry)
  const fields = FIELDS_OF[kind].map((name): OpenedField => {
    const span = spans[name]
    const wordsOf = (one: Reading | undefined): string =>
      wordsOfField(entry, name) ??
      (one && typedWords(one, name)) ??
      formatField(name, one ?? { months: [...entry.months] }, lang)
    const isFixed = reading !== undefined && isCorrected(reading, name)
    const shown = isFixed ? formatField(name, reading, lang) : wordsOf(reading)
    const isInRow = row !== null && (shown !== '' || cells[name] != null)
    return {
      name,
      shown,
      automatic: isFixed ? wordsOf(uncorrectedReadings(typed, block)[index]) : null,
      place: span ? (span.isLabelled ? 'label' : 'sentence') : isInRow ? 'row' : null,
    }
  })
  return { block, kind, index, adding, typed, conventions, entry, reading, sentence, fields }
}
