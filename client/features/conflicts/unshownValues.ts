/** The values that go with a choice although its words on the card lack them: "Summer fair, kind: Goal". */
import type { Choice } from '#shared/record/conflicts.ts'
import type { Language } from '../../i18n/language.ts'
import { fieldChangeWords } from '../fieldChanges/messages.ts'
import { reviewWords } from './messages/review.ts'
import { ROW_FIELDS, type RowDifference } from './rowDifferences.ts'

/** What the card says already. */
type Shown = Record<Choice | 'subject' | 'before' | 'after', string>

/** The 2月 of 12月 and the 50元 of 150元 do not count. */
const hasValue = (text: string, value: string): boolean =>
  text
    .split(value)
    .slice(0, -1)
    .some((before) => !/^\d/u.test(value) || !/\d$/u.test(before))

/** One line for each value that only `choice` gives. */
export function unshownValues(
  differences: readonly RowDifference[],
  shown: Shown,
  choice: Choice,
  language: Language,
): string[] {
  const [words, changes] = [reviewWords[language], fieldChangeWords[language]]
  const otherChoice = choice === 'ours' ? 'theirs' : 'ours'
  const shows = (side: Choice, value: string): boolean =>
    hasValue(`${shown.subject} ${shown.before}${shown[side]}${shown.after}`, value)
  const kinds = new Set(
    differences.flatMap(({ ours, theirs }) => [ours?.kind ?? [], theirs?.kind ?? []].flat()),
  )
  return differences.flatMap(({ name, [choice]: own, [otherChoice]: other }) => {
    const line = (field: string, value: string): string =>
      changes.value(changes.subject(own?.name ?? name, field)) + value
    // An empty version, or the heading of a contested sum, already says that only one choice has the row.
    const isExplained =
      !(own && other) && (shown[own ? otherChoice : choice] === '' || shown.subject.includes(name))
    if (own === undefined) return isExplained ? [] : line('', words.noRow)
    const fields = ROW_FIELDS.filter((field) => {
      const value = own.values[field]
      return value !== '' && value !== other?.values[field] && !shows(choice, value)
    })
    // Two rows with different names are only guessed to be one, so among several kinds each says its own.
    const needsKind =
      kinds.size > 1 ? own.kind !== other?.kind || own.name !== other.name : !other && !isExplained
    return [
      ...(needsKind ? [line(words.kind, words.kinds[own.kind])] : []),
      ...fields.map((field) => line(changes.fields[field], own.values[field])),
    ]
  })
}
