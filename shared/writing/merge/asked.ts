/** Tells whether the conflicts of the merge of words already ask what the rows would. */
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import type { Versions } from '#shared/text/merge/node.ts'
import { type Deviation, findDeviations, hasOtherFaults } from './deviations.ts'
import { fieldsOf, hasSameValue, sentenceIn } from './rows.ts'
import type { Version, Versioner } from './version.ts'
import { type Wanted, withOurs } from './wanted.ts'

export type WordMerge = {
  versioner: Versioner
  versions: Versions<Version>
  all: readonly Wanted[]
  merged: Version
}

/** Whether each contest has a conflict whose choice gives our value, while all other values stay. */
export function areAsked(
  { versioner, all, merged }: WordMerge,
  rows: readonly Wanted[],
  questions: readonly Conflict[],
): boolean {
  const choices = memoizeWeak((conflict: Conflict) => {
    const result = applyChanges([conflict.patch], merged.tree.body)
    return 'body' in result ? versioner.withBody(merged, result.body) : null
  })
  const faulty = findDeviations(all, merged).map(({ wanted }) => wanted)
  return rows.every((wanted) =>
    wanted.contested.every((what) => {
      const flipped = withOurs(wanted, what)
      const [expected, own] = [all.with(all.indexOf(wanted), flipped), new Set([flipped, ...rows])]
      return questions.some((conflict) => {
        const chosen = choices(conflict)
        return (
          chosen !== null &&
          !findDeviations(expected, chosen).some((one) => own.has(one.wanted)) &&
          !hasOtherFaults(expected, chosen, faulty)
        )
      })
    }),
  )
}

/** Whether choosing our version in all these conflicts gives each contested row our values, and has none of `faults`. */
function offersOurs(
  { versioner, all, merged }: WordMerge,
  rows: readonly Wanted[],
  isFault: (deviation: Deviation) => boolean,
  questions: readonly Conflict[],
): boolean {
  const result = applyChanges(
    questions.map(({ patch }) => patch),
    merged.tree.body,
  )
  if (questions.length === 0 || !('body' in result)) return questions.length > 0
  const flipped = all.map((one) => (rows.includes(one) ? one.contested.reduce(withOurs, one) : one))
  return !findDeviations(flipped, versioner.withBody(merged, result.body)).some(
    (one) => one.what !== 'wording' && (!all.includes(one.wanted) || isFault(one)),
  )
}

/** Whether a deviation only means that our edit is withheld, so that the text has the row as they left it. */
function isTheirs({ wanted: { theirs, model }, row, what }: Deviation): boolean {
  if (row === undefined || theirs === undefined) return row === theirs
  if (what === 'row') return model === undefined
  if (what === 'what') return sentenceIn(theirs).gist === sentenceIn(row).gist
  return fieldsOf(row).every((field) => field !== what || hasSameValue(theirs, row, field))
}

/** Whether the conflicts of the words offer all that this way's one conflict would. */
export function isAskedAsBy(
  way: 'offered' | 'conflict',
  merge: WordMerge,
  rows: readonly Wanted[],
  faults: readonly Deviation[],
  questions: readonly Conflict[],
): boolean {
  // The words have joined two names for one row.
  if (faults.some(({ wanted, what }) => what === 'wording' && wanted.contested.includes('what'))) return false
  const isWithheld = ({ wanted, what }: Deviation): boolean =>
    faults.some((one) => one.wanted === wanted && one.what === what)
  if (way === 'conflict') return faults.every(isTheirs) && offersOurs(merge, rows, isWithheld, questions)
  // If no row is contested, then bringing a deleted one back is what the words ask about.
  const isContested = rows.some(({ contested }) => contested.length > 0)
  const isLoss = ({ wanted }: Deviation): boolean => rows.includes(wanted) && (isContested || !!wanted.model)
  return faults.every(({ what }) => what === 'wording') && offersOurs(merge, rows, isLoss, questions)
}
