/** What the text would become with the words that were typed in an entry's fields. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { type Entry, readingOf, entryWithText } from '#shared/writing/fields/entry.ts'
import {
  type BlockReading,
  doubtedField,
  emptyField,
  type FieldValues,
  isClock,
  parseField,
  readBlock,
  type Reading,
} from '#shared/reading/reader/entries.ts'
import { type Rewrite, rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { isMovedBy } from '#shared/writing/fields/writeField.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import {
  isCompleteTime,
  isOnlyMonths,
  isOpenAnswer,
  spellTime,
  withMonth,
  withoutMonth,
  withTotal,
} from '#shared/reading/reader/values.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import type { OpenedEntry } from './openEntry.ts'

/** The words of the fields that the user changed. A `month` or a `total` is written beside words that give none. */
export type FormChanges = Partial<Record<FieldName | 'what' | 'month' | 'total', string>>

export type EntryDraft = {
  opened: OpenedEntry
  lang: Plan['lang']
  /** The changes as they are written. */
  words: FormChanges
  /** The fields whose own words give no month or total, and are no complete answer either. */
  incomplete: FieldName[]
  /** 保留原句. */
  keepsSentence: boolean
  result: Rewrite
  /** The entry as the resulting text gives it. */
  reading: Reading | undefined
}

const FIGURE = String.raw`\d[\d.,]*[万萬千]?`
/** A figure or a range with at most a qualifier: 5, 约3万, 500以内, about 500. */
const BARE = new RegExp(
  String.raw`^([^\d\p{Sc}]*)(${FIGURE}(?: ?[-–—~～至到] ?${FIGURE})?)(以[上下内內]|左右)?$`,
  'u',
)

/** '' in an English plan that names none. */
const currencyOf = ({ conventions: { currency }, reading }: OpenedEntry): string =>
  reading?.amount?.unit ?? currency

/** Gives a bare figure its unit. It is the whole amount, so 12,500 in place of 3万元 is 12,500元. */
function withUnit(words: string, unit: string | null): string {
  const [, before = '', figure, after = ''] = BARE.exec(narrow(words)) ?? []
  if (figure === undefined || !unit) return words
  return /\p{Sc}$/u.test(unit)
    ? `${before}${unit}${figure}${after}`
    : `${before}${figure}${/^[a-z]/iu.test(unit) ? ' ' : ''}${unit}${after}`
}

/** What was typed, as it is written. Only a bare figure and a numeric date change. */
function spell(opened: OpenedEntry, name: FieldName, typed: string, lang: Plan['lang']): string {
  const words = typed.replace(/[。；;，,、]\s*$/u, '').trim()
  if (name === 'target' || name === 'budget') {
    const old: FieldValues = opened.reading ?? {}
    const figure = withUnit(words, name === 'budget' ? currencyOf(opened) : (old.unit ?? null))
    // A target stays one for each term or person, but a bare sum is no price per head.
    const per = name === 'target' ? old.per : undefined
    const full = per !== undefined && /^[\d.,]+$/u.test(words) ? `${figure}/${per}` : figure
    // 见附件2 and USD 500 only look bare.
    return valuesOfWords(opened, name, full) === null ? words : full
  }
  const [only = words, other] =
    name === 'due' && words !== '' ? spellTime(words, lang, opened.conventions) : []
  return other === undefined ? only : words
}

/** What a field's words mean; null if they are kept as words. */
export const valuesOfWords = (
  { kind, conventions }: OpenedEntry,
  name: FieldName,
  words: string,
): FieldValues | null => (words === '' ? emptyField(kind, name) : parseField(kind, name, words, conventions))

/** Whether words say when but leave the month open, so that a month adds to them: 第3周, 周六上午9:00. */
function lacksMonth(opened: OpenedEntry, words: string): boolean {
  if (words === '' || isCompleteTime(words)) return false
  const { months, deadline, recurrence } = valuesOfWords(opened, 'due', words) ?? {}
  const { reading } = opened
  // A lunar date gets its month from the plan's year.
  if (months) return months.length === 0 && !(reading && 'months' in reading && reading.months.length > 0)
  return !deadline && !recurrence
}

/** A new time as it is written: a bare month goes beside `old` words that lack one. */
function keepingWords(opened: OpenedEntry, old: string, due: string, lang: Plan['lang']): string {
  // The writer moves a scheduled item under its month's heading, and leaves the time of day that it has.
  const isKept =
    opened.entry.block.kind === 'monthlyItem' &&
    isClock(old) &&
    opened.fields.some(({ shown }) => shown === old)
  return !isKept && isOnlyMonths(due, opened.conventions) && lacksMonth(opened, old)
    ? withMonth(old, due, lang)
    : due
}

/** A time's words after a month is picked. Unlike typing, picking also keeps the words beside an earlier month. */
export function withPickedMonth(opened: OpenedEntry, words: string, month: number): string {
  const lang = langFor(opened.sentence, opened.typed.plan)
  return keepingWords(opened, withoutMonth(words), formatMonths([month], null, lang), lang)
}

/** The entry's reading with what the plan's period adds: its dates, and how often it is due. */
function readInPlan({ typed: { front, plan } }: OpenedEntry, entry: Entry): Reading | undefined {
  const own = readingOf(entry)
  const block = { id: entry.block.id, kind: entry.kind, text: entry.block.text }
  const read = (): BlockReading => readBlock({ ...entry.block, fix: null }, entry.context)
  const { goals, monthly } = readPlan({ ...front, period: plan.period }, [block], read)
  return (entry.kind === 'goal' ? goals : monthly).find(({ start }) => start === own?.start) ?? own
}

/**
 * Whether entering a field's present words says something: they are in doubt, the item is under another month, or the
 * table shows the target in other words.
 */
const isUnsettled = ({ reading, entry, typed }: OpenedEntry, name: FieldName, words: string): boolean =>
  (words !== '' && isMovedBy(entry, name, words)) ||
  doubtedField(reading) === name ||
  (name === 'target' && reading !== undefined && cellsOf(reading, typed.plan.lang).target !== words)

/** The part of a draft that needs no rewriting, for changes in bulk. */
export function writtenWords(
  opened: OpenedEntry,
  changes: FormChanges,
): Pick<EntryDraft, 'lang' | 'words' | 'incomplete'> {
  const { fields, sentence, typed } = opened
  const lang = langFor(changes.what ?? sentence, typed.plan)
  const words: FormChanges = changes.what === undefined ? {} : { what: changes.what.trim() }
  const incomplete: FieldName[] = []
  for (const field of fields) {
    const { name, shown, automatic } = field
    const own = changes[name]
    if (own !== undefined && (own !== shown || automatic !== null || isUnsettled(opened, name, own))) {
      const spelled = spell(opened, name, own, lang)
      words[name] = name === 'due' ? keepingWords(opened, shown, spelled, lang) : spelled
    }
    const written = words[name] ?? shown
    const values = valuesOfWords(opened, name, written)
    if (isOpenAnswer(written) || (values !== null && values.amount?.per === undefined)) continue
    incomplete.push(name)
    if (name === 'due' && changes.month) words.due = withMonth(written, Number(changes.month), lang)
    const total = name === 'budget' && changes.total?.trim()
    // A total is a new figure, so it takes nothing from the old words.
    if (total)
      words.budget = withTotal(written, withUnit(total, values?.amount?.unit || currencyOf(opened)), lang)
  }
  return { lang, words, incomplete }
}

export function entryDraftOf(opened: OpenedEntry, changes: FormChanges, keepsSentence = false): EntryDraft {
  const { entry } = opened
  const { lang, words, incomplete } = writtenWords(opened, changes)
  const result = rewriteEntry(entry, words, lang, { keepsSentence, mayAnswer: !opened.adding })
  const months = words.due === undefined ? undefined : valuesOfWords(opened, 'due', words.due)?.months
  const reading = readInPlan(
    opened,
    entryWithText({ ...result.entry, months: months ?? entry.months }, result.text),
  )
  return { opened, lang, words, incomplete, keepsSentence, result, reading }
}

/** Identifies an entry among the drafts. A new one has another block id each time that it is begun. */
export const draftNameOf = ({ adding, block, kind, index }: OpenedEntry): string =>
  // The names of stored drafts have a fourth part.
  JSON.stringify(adding ? [kind, adding.months, adding.after] : [kind, block, index, null])

/** What a save would change. */
export const draftBasisOf = ({ entry, fields }: OpenedEntry): unknown => [
  entry.text,
  fields.map(({ shown }) => shown),
]

/** What the author has typed, after the entry's words, to give back if it cannot be saved. */
export function unsavedWords({ sentence }: OpenedEntry, changes: FormChanges): string {
  const { what = sentence, ...fields } = changes
  const values = Object.values(fields).filter((value) => value !== '')
  if (what === sentence && values.length === 0) return ''
  return [what, ...values].filter((part) => part !== '').join(' · ')
}
