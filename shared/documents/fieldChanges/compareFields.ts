/** What a change does to the typed plan, for suggestions, conflicts and comparisons: "Summer fair, month: June → May". */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { startOfText } from '#shared/plan/compare/splitTokens.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { splitAfterPunctuation } from '../review/align.ts'

const NAME_LENGTH = 40

type Entry = Goal | MonthlyItem
/** One goal or item in two versions; null where it does not exist. */
type Pair = { before: Entry | null; after: Entry | null }
/** A block in two versions, without the differences of its words. */
type BlockVersions =
  | Exclude<BlockDifference, { kind: 'changed' }>
  | { kind: 'changed'; before: Block; after: Block }
export type ChangedField =
  | 'figure'
  | 'deadline'
  | 'months'
  | 'monthHeading'
  | 'time'
  | 'recurrence'
  | 'pending'
  | 'owners'
  | 'amount'
/** One field of a goal or item. A side is empty where it has no value. */
export type FieldChange = { entry: string; field: ChangedField; before: string; after: string }

export type FieldComparison = {
  lang: Plan['lang']
  /** The screen words a value like its chip, and a paper like its cell in the task table. */
  valuesOf: (entry: Entry) => Map<ChangedField, string>
  /** Whether an entry counts that only one of the plans has. */
  withNew?: boolean
}

const titleOf = (entry: Entry): string =>
  entry.title || withoutLabelled('task' in entry ? entry.task : entry.metric) || entry.quote

/** The first clause of its title, because later ones often hold the very figure that is in question. */
export const entryName = (entry: Entry): string =>
  startOfText((splitAfterPunctuation(titleOf(entry))[0] ?? '').replace(/[，。；,.;\s]+$/u, ''), NAME_LENGTH)

/** Most entries are unchanged, and wording their values would be slow. */
const isUntouched = ({ before, after }: Pair): boolean =>
  before === after ||
  (before !== null &&
    after !== null &&
    JSON.stringify({ ...before, start: 0 }) === JSON.stringify({ ...after, start: 0 }))

function changesOf(pair: Pair, { valuesOf }: FieldComparison): FieldChange[] {
  const subject = pair.before ?? pair.after
  if (subject === null) return []
  const valuesIn = (entry: Entry | null): Map<ChangedField, string> => (entry ? valuesOf(entry) : new Map())
  const [old, now] = [valuesIn(pair.before), valuesIn(pair.after)]
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((field) => ({
      entry: entryName(subject),
      field,
      before: old.get(field) ?? '',
      after: now.get(field) ?? '',
    }))
    .filter(({ before, after }) => before !== after)
}

/** Returns a lookup of a block's entries, each paired with its earlier version. */
function pairEntries(before: Entry[], after: Entry[], lang: Plan['lang']): (change: BlockVersions) => Pair[] {
  const [old, now] = [before, after].map((entries) => Map.groupBy(entries, ({ block }) => block))
  const rowOf = (entry: Entry) => ({ entry, cells: cellsOf(entry, lang) })
  return (change) => {
    const was = (change.kind !== 'added' && old?.get(change.before.id)) || []
    const is = (change.kind !== 'removed' && now?.get(change.after.id)) || []
    const inOrder = is.map((entry, at) => ({ before: was[at] ?? null, after: entry }))
    if (was.length === is.length && inOrder.every(isUntouched)) return inOrder
    const [olds, rows] = [was.map(rowOf), is.map(rowOf)]
    const matches = matchRows(olds, rows)
    const kept = new Set(matches.values())
    return [
      ...rows.map((row) => ({ before: matches.get(row)?.entry ?? null, after: row.entry })),
      ...olds.filter((row) => !kept.has(row)).map(({ entry }) => ({ before: entry, after: null })),
    ]
  }
}

/** Returns a lookup of the fields in which a block's entries differ between two plans. */
export function compareFields(
  before: Plan,
  after: Plan,
  comparison: FieldComparison,
): (change: BlockVersions) => FieldChange[] {
  const { lang, withNew = false } = comparison
  const headingMonths = ({ months = [] }: Block): string => formatMonths(months, null, lang)
  const goalsOf = pairEntries(before.goals, after.goals, lang)
  const itemsOf = pairEntries(before.monthly, after.monthly, lang)
  return (change) => {
    const items = itemsOf(change)
    const pairs = [...goalsOf(change), ...items].filter((pair) => withNew || (pair.before && pair.after))
    const fields = pairs.flatMap((pair) => (isUntouched(pair) ? [] : changesOf(pair, comparison)))
    if (change.kind !== 'changed' || fields.some(({ field }) => field === 'months')) return fields
    // An item that states its own date keeps its month under another heading.
    const [old, now] = [headingMonths(change.before), headingMonths(change.after)]
    if (old === now || change.before.kind !== change.after.kind) return fields
    const item = items[0]?.before
    return [...fields, { entry: item ? entryName(item) : '', field: 'monthHeading', before: old, after: now }]
  }
}
