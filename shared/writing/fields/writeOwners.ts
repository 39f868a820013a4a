/** Sets an entry's owners. If its sentence names them, an answer is stored in place of a label (RULES R17). */
import { allAbout, decisionsOf, decisionKey } from '#shared/plan/decisions/decisions.ts'
import { givenName, type OwnerAnswer } from '#shared/plan/decisions/owners.ts'
import { answerFor, rowOfAnswer } from '#shared/reading/reader/entries.ts'
import { namesIn } from '#shared/reading/reader/values.ts'
import { entriesInText, type Entry, placedOf, readingOf, withEdits } from './entry.ts'
import { editsOfRepeat, type WantedField } from './ownWords.ts'
import { changedOthers } from './readBack.ts'
import { type RewriteOptions, writeField } from './writeField.ts'

type Written = ReturnType<typeof writeField> & { isAnswer?: boolean }

/** The entry with an answer for each of these names that its sentence has, and with its other answers withdrawn. */
function withAnswers(entry: Entry, names: readonly string[]): Entry {
  const { block, context } = entry
  const stored = context.ownerAnswers ?? []
  const [rows, own] = [entriesInText(entry).map(({ reading }) => reading), readingOf(entry)]
  const wanted = own ? names.flatMap((name) => answerFor(block.text, rows, own, name) ?? []) : []
  const isWanted = (answer: OwnerAnswer): boolean => wanted.map(decisionKey).includes(decisionKey(answer))
  const changes = (answer: OwnerAnswer): boolean => {
    if (isWanted(answer)) return !answer.isGiven
    const row = rowOfAnswer(block.text, rows, answer)
    // An answer that has lapsed must not return with a later edit.
    return answer.isGiven && (row === undefined || row === own)
  }
  const turned = stored.filter(changes).map((one) => ({ ...one, isGiven: !one.isGiven }))
  const added = wanted.filter((one) => !stored.map(decisionKey).includes(decisionKey(one)))
  if (turned.length + added.length === 0) return entry
  return {
    ...entry,
    context: { ...context, ownerAnswers: allAbout('owner', decisionsOf([...stored, ...turned, ...added])) },
  }
}

const hasLabel = (entry: Entry): boolean => placedOf(entry)?.spans.owners?.[0]?.label !== undefined

export function writeOwners(entry: Entry, wanted: WantedField, options: RewriteOptions): Written {
  const own = placedOf(entry)
  if (!options.mayAnswer || entry.isWordsOnly || own === undefined) return writeField(entry, wanted, options)
  const withdrawn = withAnswers(entry, [])
  const inWords = writeField(withdrawn, wanted, options)
  const names = namesIn(wanted.words)
  if (names.length === 0 || hasLabel(entry) || !hasLabel(inWords.entry)) return inWords

  // "Dev is organising" becomes "Alan is organising", as it would beside a label.
  const isAnswered = readingOf(withdrawn)?.owners.join() !== own.reading.owners.join()
  const former = isAnswered && !options.keepsSentence && !options.isInBulk ? own.reading.owners : []
  const forms = former.length === 1 ? former.flatMap((name) => [name, givenName(name)]) : []
  const rewordings = forms.flatMap((old) => editsOfRepeat(entry, own, wanted, old))
  for (const edits of [[], ...rewordings.map((edit) => [edit])]) {
    const next = withAnswers(withEdits(entry, edits), names)
    if (readingOf(next)?.owners.join() === names.join() && changedOthers(entry, next, 'owners')?.length === 0)
      return { entry: next, edits, replacesWords: edits.length > 0, isAnswer: true }
  }
  return inWords
}

/** The answers that an entry has gained by a rewrite. */
export const newAnswers = (before: Entry, after: Entry): OwnerAnswer[] =>
  (after.context.ownerAnswers ?? []).filter((one) => !before.context.ownerAnswers?.includes(one))
