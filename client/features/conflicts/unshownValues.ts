/** The values that go with a choice although its words on the card lack them: "Summer fair, kind: Goal". */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { ConflictChoice } from '#shared/record/conflicts.ts'
import { describe, type Patch } from '#shared/text/merge/merging/conflict.ts'
import type { Language } from '../../i18n/language.ts'
import { fieldChangeWords } from '../fieldChanges/messages.ts'
import { reviewWords } from './messages/review.ts'
import { ROW_FIELDS, type RowDifference } from './rowDifferences.ts'

/** What the card says already. */
type Shown = Record<ConflictChoice | 'subject' | 'before' | 'after', string>

/** The 2月 of 12月 and the 50元 of 150元 do not count. */
const hasValue = (text: string, value: string): boolean =>
  text
    .split(value)
    .slice(0, -1)
    .some((before) => !/^\d/u.test(value) || !/\d$/u.test(before))

const wordsOf = (shown: Shown, choice: ConflictChoice): string =>
  `${shown.subject} ${shown.before}${shown[choice]}${shown.after}`

/** One line for each value of a row that only `choice` gives. */
function rowValues(
  differences: readonly RowDifference[],
  shown: Shown,
  choice: ConflictChoice,
  language: Language,
): string[] {
  const [words, changes] = [reviewWords[language], fieldChangeWords[language]]
  const otherChoice = choice === 'ours' ? 'theirs' : 'ours'
  const kinds = new Set(
    differences.flatMap(({ ours, theirs }) => [ours?.kind ?? [], theirs?.kind ?? []].flat()),
  )
  return differences.flatMap(({ name, follows, [choice]: own, [otherChoice]: other }) => {
    const line = (field: string, value: string): string =>
      changes.value(changes.subject(own?.name ?? name, field)) + value
    // An empty version, or the heading of a contested sum, already says that only one choice has the row.
    const isExplained =
      !(own && other) && (shown[own ? otherChoice : choice] === '' || shown.subject.includes(name))
    if (own === undefined) return isExplained ? [] : line('', words.noRow)
    const fields = ROW_FIELDS.filter((field) => {
      const value = own.values[field]
      return value !== '' && value !== other?.values[field] && !hasValue(wordsOf(shown, choice), value)
    })
    // Two rows with different names are only guessed to be one, so among several kinds each says its own.
    const needsKind =
      kinds.size > 1 ? own.kind !== other?.kind || own.name !== other.name : !other && !isExplained
    const above = follows?.[choice] ?? ''
    const needsPlace = above !== '' && ![above, own.name].every((one) => wordsOf(shown, choice).includes(one))
    return [
      ...(needsKind ? [line(words.kind, words.kinds[own.kind])] : []),
      ...fields.map((field) => line(changes.fields[field], own.values[field])),
      ...(needsPlace ? [line(words.subjects.position, words.after(above))] : []),
    ]
  })
}

/**
 * The values of rows, and then the labels that only this choice has and that no row reads, such as a goal's 频次：每周一次.
 * `patch` is null once the text has moved on from it.
 */
export function unshownValues(
  { patch, differences }: { patch: Patch | null; differences: readonly RowDifference[] },
  shown: Shown,
  choice: ConflictChoice,
  language: Language,
): string[] {
  const lines = rowValues(differences, shown, choice, language)
  if (patch === null) return lines
  const texts = { theirs: describe(patch.from), ours: describe(patch.to) }
  const own = texts[choice]
  const known = [texts[choice === 'ours' ? 'theirs' : 'ours'], wordsOf(shown, choice), ...lines].join('\n')
  const labels = fieldsIn(own).flatMap(({ start, from, to }) =>
    /[\p{L}\p{N}]/u.test(own.slice(from, to)) && !hasValue(known, own.slice(from, to))
      ? own.slice(start, to)
      : [],
  )
  return [...lines, ...labels]
}
