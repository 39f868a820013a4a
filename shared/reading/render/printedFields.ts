/** How labelled fields are printed in their block, in a plan that has the setting `fields`. */
import type { Block, FieldPlacement } from '#shared/plan/blocks/block.ts'
import {
  type FieldName,
  fieldDeletions,
  fieldsIn,
  isBlankValue,
  type LabelledField,
  tailsIn,
} from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { type LiveBlock, withoutStruck } from '../reader/text.ts'
import { parseMoney } from '../reader/values.ts'
import { quantitiesIn } from '../reader/entries.ts'
import { type PrintedBudget, printedBudget } from './budgetWords.ts'
import { showAmount } from './notes.ts'

type Entry = Goal | MonthlyItem

/** The entries that have a row in the annex. Those in a review of past work have none. */
export function entriesByBlock({ goals, monthly, review }: Plan): Map<BlockId, Entry[]> {
  const entries = Map.groupBy([...goals, ...monthly], ({ block }) => block)
  for (const block of review ?? []) entries.delete(block)
  return entries
}

const isCorrected = ({ fixed }: Entry, ...fields: string[]): boolean =>
  fields.some((field) => fixed.includes(field))

/** The annex lists names, so it would lose the other words of 王芳（兼）. */
function listsOwners(entry: Entry, value: string): boolean {
  const { owners, words } = entry
  if (owners.length === 0) return words?.owners === value && !isCorrected(entry, 'owners')
  const longestFirst = owners.toSorted((a, b) => b.length - a.length)
  const rest = longestFirst.reduce((left, name) => left.replaceAll(name, ' '), value)
  return rest !== value && /^(?:[\s\p{P}+和与與及]|\b(?:and|the)\b)*$/iu.test(rest)
}

/** Whether the entry's row shows a field's whole value, so that the sentence can do without it. */
const IS_ANNEXED: Record<FieldName, (entry: Entry, value: string) => boolean> = {
  target: (entry, value) =>
    'metric' in entry &&
    entry.words?.target === value &&
    !isCorrected(entry, 'value', 'valueMax', 'comparator', 'unit') &&
    quantitiesIn(entry.title ?? '').length > 0,
  due: (entry, value) =>
    (entry.words?.due === value || Boolean(entry.time?.endsWith(value))) &&
    !isCorrected(entry, 'months', 'part', 'deadline'),
  frequency: (entry, value) => entry.words?.frequency === value && !isCorrected(entry, 'recurrence'),
  status: (entry, value) => entry.words?.status === value && !isCorrected(entry, 'pending'),
  owners: listsOwners,
  budget: (entry, value) => entry.words?.budget === value && !isCorrected(entry, 'amount'),
}

const isCleared = (text: string, { from, to }: LabelledField): boolean =>
  to > from && isBlankValue(text.slice(from, to))

/** The fields that are not printed in the block. */
function omittedFields(
  block: LiveBlock,
  entries: readonly Entry[],
  placement: FieldPlacement,
): LabelledField[] {
  const { text, offsets } = block
  if (entries.length === 0) return []
  // An entry accounts for a value once, so the same words after a sentence that is no entry stay.
  const claimed = new Set<string>()
  const claim = ({ name, from, to }: LabelledField): boolean => {
    const value = text.slice(from, to)
    const before = claimed.size
    for (const [index, entry] of entries.entries())
      if (entry.start <= (offsets?.[from] ?? from) && IS_ANNEXED[name](entry, value))
        claimed.add(`${index} ${name} ${value}`)
    return claimed.size > before
  }
  return tailsIn(text).flatMap(({ fields, isBracketed }) =>
    fields.filter(
      (field) => isCleared(text, field) || (placement === 'annex' && claim(field) && isBracketed),
    ),
  )
}

/** The reader does not see struck text, so edits are found without it and then moved. */
function editsOf(block: Block, find: (live: LiveBlock) => TextEdit[]): TextEdit[] {
  const [live = block]: LiveBlock[] = withoutStruck([block])
  const { offsets } = live
  return find(live).map(({ from, to, text }) => ({
    from: offsets?.[from] ?? from,
    to: (offsets?.[to - 1] ?? to - 1) + 1,
    text,
  }))
}

/**
 * The ranges of a block's text that a plan with an annex leaves out, in order and with their brackets or separators.
 * `entries` are the block's own from `entriesByBlock`, with offsets in the block.
 */
export const annexedRanges = (block: Block, entries: readonly Entry[]): { from: number; to: number }[] =>
  editsOf(block, (live) => fieldDeletions(live.text, omittedFields(live, entries, 'annex'))).map(
    ({ from, to }) => ({ from, to }),
  )

/** An entry's typed budget as it is printed. Null if its words alone do not give its amount, as under 经费（万元）. */
export function printedBudgetOf(entry: Entry, lang: Plan['lang']): PrintedBudget | null {
  const { amount, words } = entry
  if (!amount || words?.budget === undefined || isCorrected(entry, 'amount')) return null
  const typed = parseMoney(words.budget, amount.unit)
  const isSame = (['value', 'comparator', 'per'] as const).every((key) => typed?.[key] === amount[key])
  return isSame ? printedBudget(words.budget, lang, amount.unit) : null
}

/** `=400*20` and `100*32` are typed for the computer, wherever they stand. 100元*32人 may be the author's prose. */
export const isFormula = (words: string): boolean => /^[=＝]|^[\d\s.,+]+[*＊][\d\s.,+*＊]+$/u.test(words)

/** A budget's words in a text: the sum, and then any working. */
export function budgetText(words: string, entries: readonly Entry[], lang: Plan['lang']): string {
  const entry = entries.find((one) => one.words?.budget === words)
  if (!entry?.amount || isCorrected(entry, 'amount')) return words
  const printed = printedBudgetOf(entry, lang)
  if (printed === null) return isFormula(words) ? showAmount(entry.amount, lang) : words
  const { sum, working } = printed
  if (!isFormula(words) && words.includes(sum) && words.includes(working)) return words
  if (working === '') return sum
  return lang === 'en' ? `${sum} (${working})` : `${sum}（${working}）`
}

/** What turns a block's text into the printed one, in order. With an annex, the deletions are its `annexedRanges`. */
export function printedEdits(
  block: Block,
  entries: readonly Entry[],
  placement: FieldPlacement,
  lang: Plan['lang'],
): TextEdit[] {
  if (entries.length === 0) return []
  return editsOf(block, (live) => {
    const { text } = live
    const deletions = fieldDeletions(text, omittedFields(live, entries, placement))
    const brackets = tailsIn(text).filter(({ isBracketed }) => isBracketed)
    const budgets = fieldsIn(text).flatMap(({ name, from, to }) => {
      const words = text.slice(from, to)
      if (name !== 'budget' || deletions.some((one) => one.from <= from && from < one.to)) return []
      // Outside brackets, a budget is part of the author's prose.
      if (!isFormula(words) && !brackets.some(({ start, end }) => start < from && from < end)) return []
      const printed = budgetText(words, entries, lang)
      return printed === words ? [] : { from, to, text: printed }
    })
    return [...deletions, ...budgets].sort((a, b) => a.from - b.from)
  })
}
