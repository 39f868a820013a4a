/** The people and months that one click adds to a field's words, or takes out. */
import type { Plan } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/calendar/term.ts'
import { parseField } from '#shared/reading/reader/entries.ts'
import { namesIn } from '#shared/reading/reader/values.ts'
import { readingWords } from '../../i18n/readings.ts'
import { formatField } from './fieldWords.ts'

/** `words` are the field's after the click. */
export type FieldOffer = { label: string; isChosen: boolean; words: string }

const MAX_PEOPLE = 8

/** Replaces one name. Null takes it out with the separator beside it. The other names stay as they were typed. */
export function replaceName(typed: string, name: string, by: string | null): string {
  const names = namesIn(typed)
  let end = 0
  const spans = names.map((one) => {
    const start = Math.max(end, typed.indexOf(one, end))
    end = start + one.length
    return { start, end }
  })
  const at = names.indexOf(name)
  const [previous, own, next] = [spans[at - 1], spans[at], spans[at + 1]]
  if (by !== null) return typed.slice(0, own?.start) + by + typed.slice(own?.end)
  if (next) return typed.slice(0, own?.start) + typed.slice(next.start)
  return previous ? typed.slice(0, previous.end) + typed.slice(own?.end) : ''
}

const containing = (people: readonly string[], part: string): string[] =>
  people.filter((name) => name.toLowerCase().includes(part.toLowerCase()))

/** The people to offer. While a name is being typed, those that `search` finds for it, and a click completes it. */
export function peopleOffers(
  people: readonly string[],
  typed: string,
  lang: Plan['lang'],
  limit = MAX_PEOPLE,
  search = containing,
): (FieldOffer & { completes: boolean })[] {
  const names = namesIn(typed)
  const last = names.at(-1) ?? ''
  const matches = last === '' ? [] : search(people, last)
  const isPartial = matches.length > 0 && !people.includes(last) && typed.endsWith(last)
  const withName = (name: string): string => {
    if (isPartial) return typed.slice(0, -last.length) + name
    return last === '' ? name : readingWords[lang].list([typed.trimEnd().replace(/[、，,；;]$/u, ''), name])
  }
  return (isPartial ? matches : people).slice(0, limit).map((label) => {
    const isChosen = names.includes(label)
    return {
      label,
      isChosen,
      completes: isPartial,
      words: isChosen ? replaceName(typed, label, null) : withName(label),
    }
  })
}

export const monthsOfDueWords = (typed: string): readonly number[] =>
  parseField('monthlyItem', 'due', typed)?.months ?? []

/** The field's words with one month added or taken out. */
export function toggleMonth(typed: string, month: number, plan: Plan, lang: Plan['lang']): string {
  const chosen = monthsOfDueWords(typed)
  const months = monthOrder(plan).filter((one) => chosen.includes(one) !== (one === month))
  return formatField('due', { months }, lang)
}

/** The members, then the plan's other owners. */
export const peopleOf = (members: readonly string[], { goals, monthly }: Plan): string[] => [
  ...new Set([...members, ...[...goals, ...monthly].flatMap(({ owners }) => owners)]),
]
