/** Decides whose fields a tail gives. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isOwnField, type LabelledField, type Tail } from '#shared/plan/fields/fields.ts'
import type { Span } from '../text/clauses.ts'
import { type PlacedEntry, wordsBefore } from './placed.ts'
import { hasField, kindOf, overlap } from './spans.ts'
import { FIELDS_OF } from './values.ts'

const WORD = /[\p{L}\p{N}]/u

/** The entry that a tail follows, with any that is read from the same words. */
function entriesAt(entries: readonly PlacedEntry[], sentence: Span, tail: Tail): PlacedEntry[] {
  const near = entries.filter((one) => overlap(one, sentence))
  const last = near.at(-1)
  const isLastOfKind = ({ reading, start }: PlacedEntry): boolean =>
    near.every((other) => kindOf(other.reading) !== kindOf(reading) || other.start <= start)
  // The tail of a goal within a task's sentence is only the goal's.
  return near.filter(
    (one) => last && isLastOfKind(one) && overlap(one, last) && (one === last || one.end <= tail.end + 1),
  )
}

/**
 * Which fields each entry takes; it also fills the entries' `tails`. A tail that ends a paragraph, or is a sentence of
 * its own, also covers the entries before it that have no value: in 甲，10月前乙（期限：5月） only 甲 is due in May.
 */
export function assignFields(
  block: Block,
  text: string,
  tails: readonly Tail[],
  entries: readonly PlacedEntry[],
): Map<PlacedEntry, LabelledField[]> {
  const taken = new Map(entries.map((entry): [PlacedEntry, LabelledField[]] => [entry, []]))
  const item = entries.find(({ reading }) => block.kind === 'monthlyItem' && reading.source === 'block')
  let [from, lastClosing] = [0, 0]
  for (const [index, tail] of tails.entries()) {
    const sentence = wordsBefore(text, tails, tail)
    const own = item ? [item] : entriesAt(entries, sentence, tail)
    const endsParagraph = tails
      .slice(index)
      .every(({ end }, at, rest) => !WORD.test(text.slice(end, rest[at + 1]?.start)))
    // A cell lists tasks, and is no paragraph.
    const isClosing =
      block.kind !== 'cell' &&
      (endsParagraph || /[。.\n]/u.test(text.slice(sentence.end, tail.fields[0]?.start)))
    if (sentence.start >= lastClosing) from = lastClosing
    if (isClosing) lastClosing = tail.end
    const covered = entries.filter(
      (one) => own.includes(one) || (isClosing && !item && one.start >= from && one.start < tail.start),
    )
    for (const one of covered.length === 1 ? covered : own) one.tails.push(tail)
    const assignments = tail.fields.map((field): [LabelledField, PlacedEntry[]] => {
      const { name } = field
      const able = covered.filter(({ reading }) => FIELDS_OF[kindOf(reading)].includes(name))
      const open = able.filter(
        (one) => !hasField(one.reading, name) && !taken.get(one)?.some((other) => other.name === name),
      )
      const direct = able.filter((one) => one.tails.includes(tail))
      const others = open.filter((one) => !direct.includes(one))
      const isOwn = isOwnField(text, field)
      if (name === 'budget') return [field, budgetHolders(direct, others, isOwn)]
      if (isOwn || (name !== 'owners' && name !== 'due')) return [field, direct]
      const statesOwn = (one: PlacedEntry): boolean =>
        one.spans[name]?.some((span) => overlap(span, one)) ?? false
      return [field, [...others, ...direct.filter((one) => others.length === 0 || !statesOwn(one))]]
    })
    for (const [field, takers] of assignments) for (const one of takers) taken.get(one)?.push(field)
  }
  return taken
}

/** A budget is counted once: one for several goals is on the first of them. */
function budgetHolders(
  direct: readonly PlacedEntry[],
  others: readonly PlacedEntry[],
  isOwn: boolean,
): PlacedEntry[] {
  const goals = others.filter(({ reading }) => kindOf(reading) === 'goal')
  if (direct.length === 0) return (goals.length > 0 ? goals : others).slice(0, 1)
  const isShared = !isOwn && goals.length > 0 && direct.every(({ reading }) => kindOf(reading) === 'goal')
  return isShared
    ? goals.slice(0, 1)
    : direct.filter(
        (one, at) => at === direct.findIndex(({ reading }) => kindOf(reading) === kindOf(one.reading)),
      )
}
