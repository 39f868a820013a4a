/** A goal or an item as it was when its fields were opened. Every save is a change from that. */
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import { type FieldName, isBlankValue } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { budgetWords } from '#shared/reading/budget/total.ts'
import { type Entry, entryIn, newEntry, readingOf, wordsOfField } from '#shared/writing/fields/entry.ts'
import { titleWordsOf } from '#shared/writing/fields/event.ts'
import { wordsInRow } from '#shared/writing/fields/row.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import { FIELDS_OF, type Reading } from '#shared/reading/reader/entries.ts'
import { type Conventions, namesIn } from '#shared/reading/reader/values.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import type { EntryRef, NewEntry } from '../../editor/readings/fixRequest.ts'
import { typedFieldWords } from '../../editor/readings/targetWords.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { formatField } from './fieldWords.ts'

export type OpenedField = {
  name: FieldName
  /** The text's own words, unless the value comes from a heading or a correction. */
  shown: string
  /** What the text says by itself, if the field was corrected. */
  automatic: string | null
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

/** A field's words in another cell of the entry's row. A bare figure gets its column's unit. */
function shownInRow(entry: Entry, reading: Reading, name: FieldName, lang: Plan['lang']): string | null {
  const words = wordsInRow(entry, name)
  if (words === null || name === 'due') return null
  if (name === 'budget') return budgetWords(reading, lang)
  return !words.includes('\n') && namesIn(words).join() === reading.owners.join() ? words : null
}

export function entryConventionsOf({ plan: { period }, text }: TypedPlanState): OpenedEntry['conventions'] {
  const [first, last] = [period.from?.slice(0, 4), period.to?.slice(0, 4)]
  return { ...text.conventions, year: first && first === last ? Number(first) : null }
}

/** Null if the entry no longer exists. */
export function openEntry(typed: TypedPlanState, ref: EntryRef & { adding?: NewEntry }): OpenedEntry | null {
  const { block, index, adding } = ref
  const { plan } = typed
  const entry: Entry | null = adding
    ? { ...newEntry(ref.kind, adding.months), printing: typed.front.fields ?? 'typed' }
    : entryIn(typed, ref)
  if (entry === null) return null
  const { kind } = entry
  const sentence = titleWordsOf(entry)
  const lang = langFor(sentence, plan)
  const reading = readingAt(plan, ref)
  const fields = FIELDS_OF[kind].map((name): OpenedField => {
    const wordsOf = (one: Reading | undefined): string =>
      wordsOfField(entry, name) ??
      (one && (shownInRow(entry, one, name, lang) ?? typedFieldWords(one, name))) ??
      formatField(name, one ?? { months: [...entry.months] }, lang)
    const isFixed = reading !== undefined && isCorrected(reading, name)
    const shown = isFixed ? formatField(name, reading, lang) : wordsOf(reading)
    return {
      name,
      shown: isBlankValue(shown) ? '' : shown,
      automatic: isFixed ? wordsOf(readingOf(entry)) : null,
    }
  })
  return {
    block,
    kind,
    index,
    adding,
    typed,
    conventions: entryConventionsOf(typed),
    entry,
    reading,
    sentence,
    fields,
  }
}
