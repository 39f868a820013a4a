/** What a change does to the typed plan, for suggestions, conflicts and comparisons: "Summer fair, month: June → May". */
import type { Block } from '#shared/plan/block.ts'
import { type Pair, pairData } from '#shared/plan/dataChanges.ts'
import type { Change } from '#shared/plan/difference.ts'
import { withoutLabelled } from '#shared/plan/fields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { startOfText } from '#shared/plan/splitTokens.ts'
import { splitClauses } from '#shared/documents/review/align.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { goalChips, itemChips } from '../../editor/readings/chips.ts'
import type { FixField } from '../../editor/readings/fixRequest.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'

const NAME_LENGTH = 40

type Entry = Goal | MonthlyItem
type ChangedField = FixField | 'time' | 'monthHeading'
/** One field of a goal or item, worded like its chip. Empty where it has no value. */
export type FieldChange = { entry: string; field: ChangedField; before: string; after: string }

const titleOf = (entry: Entry): string =>
  entry.title || withoutLabelled('task' in entry ? entry.task : entry.metric) || entry.quote

/** The first clause of its title, because later ones often hold the very figure that is in question. */
export const entryName = (entry: Entry): string =>
  startOfText((splitClauses(titleOf(entry))[0] ?? '').replace(/[，。；,.;\s]+$/u, ''), NAME_LENGTH)

function valuesOf(entry: Entry | null): Map<ChangedField, string> {
  if (entry === null) return new Map()
  const { list } = messagesNow(readingWords)
  const chips = ('task' in entry ? itemChips(entry) : goalChips(entry)).filter(({ why }) => why === undefined)
  const values = new Map<ChangedField, string>()
  for (const [field, own] of Map.groupBy(chips, (chip) => chip.field))
    if (field !== null) values.set(field, list(own.map(({ words, quote }) => quote ?? words)))
  return entry.time ? values.set('time', entry.time) : values
}

/** Most entries are, and wording their values would be slow. */
const isUntouched = ({ before, after }: Pair<Entry>): boolean =>
  before !== null &&
  after !== null &&
  JSON.stringify({ ...before, start: 0 }) === JSON.stringify({ ...after, start: 0 })

function changesOf(pair: Pair<Entry>): FieldChange[] {
  const subject = pair.before ?? pair.after
  if (subject === null || isUntouched(pair)) return []
  const [old, now] = [valuesOf(pair.before), valuesOf(pair.after)]
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((field) => ({
      entry: entryName(subject),
      field,
      before: old.get(field) ?? '',
      after: now.get(field) ?? '',
    }))
    .filter(({ before, after }) => before !== after)
}

const headingMonths = ({ months = [] }: Block): string => formatMonths(months, null, currentLanguage())

/**
 * Returns a lookup of the fields in which a block's entries differ between two plans. An entry that only one of them
 * has counts only `withNew`.
 */
export function fieldChanges(
  before: Plan,
  after: Plan,
  { withNew = false } = {},
): (change: Change) => FieldChange[] {
  const pairsOf = pairData(before, after)
  return (change) => {
    const { goals, items } = pairsOf(change)
    const pairs = [...goals, ...items].filter((pair) => withNew || (pair.before && pair.after))
    const fields = pairs.flatMap(changesOf)
    if (change.kind !== 'changed' || fields.some(({ field }) => field === 'months')) return fields
    // An item that states its own date keeps its month under another heading.
    const [old, now] = [headingMonths(change.before), headingMonths(change.after)]
    if (old === now || change.before.kind !== change.after.kind) return fields
    const item = items[0]?.before
    return [...fields, { entry: item ? entryName(item) : '', field: 'monthHeading', before: old, after: now }]
  }
}
