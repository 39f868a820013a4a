/** The chips of a goal or a task. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Plan, Sum } from '#shared/plan/plan.ts'
import { doubtedField, separatorFor } from '#shared/reading/reader/entries.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { targetWords } from '../../editor/readings/targetWords.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { answerWords } from '../answers/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { offerWords } from '../table/ownerOffers/messages.ts'
import type { ChipColumn, RowChip } from './chip.ts'
import { chipWords } from './messages.ts'
import { shortTime } from './shortTime.ts'

export type EntryFacts = {
  row: TaskRow
  block: Block
  lang: Plan['lang']
  /** The names that its sentence offers as owners. */
  offered: readonly string[]
  /** The sum of its budget, if that waits for an answer. */
  openSum: Sum | undefined
  /** The members' colours, by name. */
  colours: ReadonlyMap<string, string>
}

const SLOTS = { target: 'lead', time: 'lead', owners: 'owners', budget: 'money' } as const

const refOfRow = ({ block, kind, index }: TaskRow): EntryRef => ({ block, kind, index })

/** An empty chip if there is no `value`. */
function cellChip(row: TaskRow, column: ChipColumn, value: string, look: RowChip['look']): RowChip {
  const { fields, empty, field } = messagesNow(chipWords)
  const chip = { slot: SLOTS[column], action: { type: 'cell', row: refOfRow(row), column } } as const
  return value === ''
    ? { ...chip, look: 'empty', words: empty[column], label: `${fields[column]}…` }
    : { ...chip, look, words: value, label: field(fields[column], value) }
}

/** A second date is seldom the entry's own, so only 检查 asks about it. */
function doubted(chip: RowChip, { entry: { doubt } }: TaskRow): RowChip {
  if (doubt === null || doubt.reason === 'two-dates') return chip
  const words = chip.look === 'empty' ? messagesNow(editorWords).doubt : chip.words
  return {
    ...chip,
    look: 'asks',
    words: messagesNow(chipWords).doubtful(words),
    label: messagesNow(readingWords).why(doubt.reason, doubt.readings),
  }
}

function targetChip(row: TaskRow): RowChip[] {
  const { entry, cells } = row
  if ('task' in entry) return []
  const chip = cellChip(
    row,
    'target',
    targetWords(entry, messagesNow(readingWords)) ?? cells.target,
    'target',
  )
  if (chip.look === 'empty') return [{ ...chip, look: 'target', words: messagesNow(answerWords).lines.goal }]
  // The noun of "30 members" is in the line beside the chip, and would crowd out its date and its owner.
  const hasNoun = entry.value !== null && /^[a-z ]{4,}$/iu.test(entry.unit ?? '')
  const figure = hasNoun ? targetWords({ ...entry, unit: null }, messagesNow(readingWords)) : null
  return [{ ...chip, words: figure ?? chip.words }]
}

/** The month of the heading above is not repeated. */
function timeChip({ row, block, lang }: EntryFacts): RowChip {
  const { entry, cells } = row
  const isInHeading = cells.time === formatMonths(block.months ?? [], null, lang)
  const time = isInHeading ? ('task' in entry && entry.festival) || '' : cells.time
  const isPending = 'task' in entry && entry.pending
  const pending = isPending ? (entry.words?.status ?? messagesNow(editorWords).pending) : ''
  const parts = [time, cells.frequency, time.includes(pending) ? '' : pending]
  const chip = cellChip(row, 'time', parts.filter(Boolean).join(' '), 'plain')
  return { ...chip, words: shortTime(chip.words, 'task' in entry ? entry.months : [], lang) }
}

/** A Chinese name is known by its last character. */
const initialOf = (name: string): string => Array.from(name).at(/^\p{Script=Han}/u.test(name) ? -1 : 0) ?? ''

/** Tom, if her line says only Tom: a whole name is seldom short enough to stand beside a sum. */
function nameAsWritten(name: string, { text }: Block): string {
  const words = new Set(text.split(/[^\p{L}]+/u))
  return (!text.includes(name) && name.split(' ').find((part) => words.has(part))) || name
}

function ownerChip({ row, block, offered, colours }: EntryFacts): RowChip {
  const [first, ...others] = offered.length > 0 ? offered : row.entry.owners
  const chip = cellChip(row, 'owners', row.cells.owners, 'plain')
  if (first === undefined) return chip
  const name = offered.length > 0 ? first : nameAsWritten(first, block)
  const words = others.length > 0 ? `${name} +${others.length}` : name
  if (offered.length === 0) {
    const colour = colours.get(first)
    return { ...chip, words, ...(colour && { avatar: { initial: initialOf(first), colour } }) }
  }
  const names = offered.join(separatorFor(offered.join('')))
  return {
    look: 'asks',
    slot: 'owners',
    words: messagesNow(chipWords).doubtful(words),
    label: messagesNow(offerWords).accept(names),
    action: { type: 'owner', row: refOfRow(row), names },
  }
}

function budgetChip({ row }: EntryFacts): RowChip {
  const { cost, cells } = row
  return cellChip(row, 'budget', cost ? sumText(cost) : cells.budget, cost ? 'money' : 'quiet')
}

/** The chip of an `openSum` is the sum's own, and is not among these. */
export function entryChips(facts: EntryFacts): RowChip[] {
  const { row, openSum } = facts
  const isBudgetDoubted = doubtedField(row.entry) === 'budget'
  const lead = [...targetChip(row), timeChip(facts)].map((chip, at): RowChip => {
    const shown = at > 0 || isBudgetDoubted ? chip : doubted(chip, row)
    // Only the form explains such a doubt.
    return shown === chip ? chip : { ...shown, action: { type: 'form', row: refOfRow(row) } }
  })
  const budget = isBudgetDoubted ? doubted(budgetChip(facts), row) : budgetChip(facts)
  return [...lead, ownerChip(facts), ...(openSum ? [] : [budget])]
}
