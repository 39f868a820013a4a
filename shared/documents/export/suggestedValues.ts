/** Words a suggestion by its entry and fields, as a paper should: 春游, 建议经费由800元改为700元. */
import type * as Y from 'yjs'
import { fieldsIn, isBlankValue, withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import type { ChangedField, FieldChange } from '../fieldChanges/compareFields.ts'
import { fieldChangesOfPatch } from '../fieldChanges/fieldChangesOfPatch.ts'
import { type SuggestionOfThread, patchVersionsOf } from '../fieldChanges/suggestedFields.ts'
import { LABELS } from './labels.ts'
import { budgetWithWorking } from './rows.ts'

/** A suggestion with more text or more changed fields than this is quoted instead. */
const MAX_LENGTH = 10_000
const MAX_FIELDS = 8

export type SuggestedValues = {
  /** '' if the suggestion is about several entries, which its lines then name. */
  entry: string
  lines: string[]
  /** The suggestion changes no other words, so that its wording need not be quoted. */
  isComplete: boolean
}

function valuesOf(entry: BudgetEntry, lang: Plan['lang']): Map<ChangedField, string> {
  const { target, time, frequency, owners } = cellsOf(entry, lang)
  const values: [ChangedField, string][] = [
    ['figure', target],
    ['months', time],
    ['recurrence', frequency],
    ['pending', 'task' in entry && entry.pending ? LABELS[lang].pending : ''],
    ['owners', owners],
    ['amount', budgetWithWorking(entry, lang)],
  ]
  return new Map(values.filter(([, value]) => !isBlankValue(value)))
}

/** The same fields as the text has them: 1.5万 in a cell is printed as 15000元. */
const writtenValuesOf = ({ words = {} }: BudgetEntry): Map<ChangedField, string> =>
  new Map([
    ['figure', words.target ?? ''],
    ['months', words.due ?? ''],
    ['recurrence', words.frequency ?? ''],
    ['owners', words.owners ?? ''],
    ['amount', words.budget ?? ''],
  ])

const wordsOf = (own: string): string[] => fieldsIn(own).map(({ start, to }) => own.slice(start, to))

/** The number of labelled values that only the first text has. */
function labelledOnlyIn(text: string, other: string): number {
  const others = new Set(wordsOf(other))
  return wordsOf(text).filter((words) => !others.has(words)).length
}

/** Whether the changed fields explain every difference between two texts. */
function changesOnly(fields: readonly FieldChange[], old: string, now: string): boolean {
  if (Math.max(labelledOnlyIn(old, now), labelledOnlyIn(now, old)) > fields.length) return false
  const [oldProse, newProse] = [withoutLabelled(old), withoutLabelled(now)]
  const replaced = fields.reduce((text, { before, after }) => text.replace(before, () => after), oldProse)
  return oldProse === newProse || replaced === newProse
}

/** Null for a comment, a move, and a suggestion that changes no field. */
export function suggestedValues(
  doc: Y.Doc,
  suggested: SuggestionOfThread,
  lang: Plan['lang'],
): SuggestedValues | null {
  const versions = patchVersionsOf(doc, suggested)
  if (versions === undefined || versions.move?.length) return null
  const [old, now] = [describe(versions.from), describe(versions.to)]
  if (old === '' || now === '' || old.length + now.length > MAX_LENGTH) return null
  const { entry, fields } = fieldChangesOfPatch(doc, versions, {
    lang,
    valuesOf: (one) => valuesOf(one, lang),
    // A measure becomes an entry with its first field.
    withNew: withoutLabelled(old) === withoutLabelled(now),
  })
  if (fields.length === 0 || fields.length > MAX_FIELDS) return null
  const words = REPORT_WORDS[lang]
  const lines = fields.map(
    ({ entry: own, field, before, after }) =>
      (entry === '' && own !== '' ? own + LABELS[lang].colon : '') +
      words.value(words.fields[field], before, after),
  )
  if (changesOnly(fields, old, now)) return { entry, lines, isComplete: true }
  const written = fieldChangesOfPatch(doc, versions, { lang, valuesOf: writtenValuesOf }).fields
  const listed = written.filter((one) => fields.some(({ field }) => field === one.field))
  return { entry, lines, isComplete: changesOnly(listed, old, now) }
}
