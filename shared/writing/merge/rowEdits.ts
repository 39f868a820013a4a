/** What one side did to a row, and the sentence that two sides' rewordings give. */
import { type FieldName, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { bareWords, similarity } from '#shared/plan/compare/similarity.ts'
import { decidedRole, partRefOf, rowState } from '#shared/plan/decisions/parts.ts'
import { frontKeyOf } from '#shared/text/decisionKeys.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { mergeSentence } from '#shared/text/merge/merging/merge.ts'
import { opposite, SIDES, type Side, type Versions } from '#shared/text/merge/node.ts'
import { type WordingEdit, wordingEditsBetween } from '#shared/text/suggestion.ts'
import { isRenamedInTable } from './follow.ts'
import {
  fieldsOfRow,
  hasSameValue,
  type VersionedRow,
  sentenceIn,
  fieldWordsIn,
  wordsOfLine,
} from './rows.ts'
import { decidedIn } from './version.ts'

export const isTouched = (base: VersionedRow | undefined, row: VersionedRow | undefined): boolean =>
  base === undefined || row === undefined ? base !== row : wordsOfLine(base) !== wordsOfLine(row)

const unlabelledLine = memoizeWeak((row: VersionedRow): string =>
  bareWords(withoutLabelled(wordsOfLine(row))),
)

/** Whether only the extent of a row's sentence changed. A label in the middle of a sentence makes the reader end the row there. */
const onlyReachesElsewhere = (base: VersionedRow, row: VersionedRow): boolean =>
  base.block === row.block &&
  unlabelledLine(row).includes(bareWords(withoutLabelled(sentenceIn(base).words))) &&
  unlabelledLine(base).includes(bareWords(withoutLabelled(sentenceIn(row).words)))

export const isReworded = (base: VersionedRow, row: VersionedRow): boolean =>
  isTouched(base, row) &&
  sentenceIn(base).words !== sentenceIn(row).words &&
  sentenceIn(base).gist !== sentenceIn(row).gist &&
  !onlyReachesElsewhere(base, row)

export const hasOtherValue = (base: VersionedRow | undefined, row: VersionedRow, field: FieldName): boolean =>
  base === undefined || !hasSameValue(base, row, field)

/** Whether a member made a row a goal or an item. It does not count if the reader only takes her new words for one. */
export const changesKind = (base: VersionedRow, row: VersionedRow | undefined): boolean =>
  !!row?.entry &&
  row.kind !== base.kind &&
  (isMarked(row.entry) || (!base.entry && (row.entry.source === 'block' || row.block !== base.block)))

export const hasChosenKind = ({ base, ours, theirs }: Versions<VersionedRow | undefined>): boolean =>
  !!base && [ours, theirs].some((row) => changesKind(base, row))

/** Whether a conflict is about keeping or dropping this goal or item. */
export const isAboutRow = ({ field }: Conflict, { entry }: VersionedRow): boolean =>
  !!entry && field === frontKeyOf({ about: 'row', ...partRefOf(entry) })

/** Whether a member dropped a goal or an item, or dismissed a sum. Its words stay in the text. */
export function isDropped(row: VersionedRow | undefined): boolean {
  if (!row || !decidedIn(row.version).has(row.block)) return false
  const { entry, sum, version } = row
  if (sum) return decidedRole(sum.sum, version.decisions) === 'leftOut'
  return !!entry && rowState(entry, version.decisions) === 'dropped'
}

/** A base that is rebuilt for Use mine has today's `front`, so it does not show that a drop came later. */
const isDroppedSince = (base: VersionedRow, row: VersionedRow): boolean =>
  isDropped(row) && !isDropped(base) && base.version.tree.front !== row.version.tree.front

/** A change of kind clashes with what the new kind cannot hold: another kind, a drop, or a task's new frequency in a goal. */
export const clashesWithKind = (base: VersionedRow, changed: VersionedRow, other: VersionedRow): boolean =>
  changesKind(base, changed) &&
  changed.kind !== other.kind &&
  (changesKind(base, other) ||
    (isDroppedSince(base, other) && !isDropped(changed)) ||
    fieldsOfRow(other).some(
      (field) => !fieldsOfRow(changed).includes(field) && hasOtherValue(base, other, field),
    ))

/**
 * Whether a side edited a row, which contests the other side's deleting it. Retyping the heading 5月 above the row is no
 * such edit, but moving the row to another month's cell is.
 */
export const isEdited = (base: VersionedRow, row: VersionedRow, isDerived: boolean): boolean =>
  changesKind(base, row) ||
  ((isTouched(base, row) || base.block !== row.block) &&
    (isReworded(base, row) ||
      base.cells.time !== row.cells.time ||
      (!isDerived && fieldsOfRow(row).some((field) => hasOtherValue(base, row, field)))))

/** The sides that reworded a row. */
export const rewordersOf = ({ base, ...sides }: Versions<VersionedRow | undefined>): Side[] =>
  SIDES.filter((side) => base && sides[side] && isReworded(base, sides[side]))

/** Whether we retyped a value in the row's sentence: 预算800元. Writing it as a label would leave the old figure standing. */
export function hasValueInSentence(
  { base, ours }: Versions<VersionedRow | undefined>,
  field: FieldName | 'what',
): boolean {
  if (!base || !ours || field === 'what' || field === 'due') return false
  const { words } = sentenceIn(ours)
  return (
    words !== sentenceIn(base).words &&
    withoutLabelled(words).includes(fieldWordsIn(ours, field)) &&
    !isReworded(base, ours)
  )
}

/** A row's name: its `old` first clause if it still has that, as 为丰富生活，举办歌会 has, or else its new first clause. */
const nameIn = (clauses: readonly string[], old: string): string =>
  clauses.includes(old) ? old : (clauses[0] ?? '')

/** Below this similarity to its old name, a row has a new name and not a reworded one. */
const MIN_REWORDED = 0.5

/** Whether both sides changed a name, and one replaced it. 歌会和舞会 and 棋赛 must not merge into 棋赛和舞会. */
const areTwoNames = (old: string, ours: string, theirs: string): boolean =>
  ours !== old &&
  theirs !== old &&
  ours !== theirs &&
  [ours, theirs].some((name) => similarity(name, old) < MIN_REWORDED)

/** Whether both sides put new words at one place of a clause: 春季歌会 and 秋季歌会. Two new clauses can both hold. */
function haveRivalWords(old: string, ours: string, theirs: string): boolean {
  const [own = [], others = []] = [ours, theirs].map((words) =>
    wordingEditsBetween(old, words).filter(
      ({ from, insert }) => /^[\p{L} ]+$/u.test(insert) && !/\p{P}\s*$/u.test(old.slice(0, from)),
    ),
  )
  const adjoin = (a: WordingEdit, b: WordingEdit): boolean =>
    old.slice(Math.min(a.to, b.to), Math.max(a.from, b.from)).trim() === ''
  return own.some((a) => others.some((b) => adjoin(a, b) && a.insert !== b.insert))
}

/** The sentence with both sides' words; null if they changed the same ones, and undefined if neither reworded it. */
export function mergedSentence(rows: Versions<VersionedRow>): string | null | undefined {
  const [side, second] = SIDES.filter((one) => isReworded(rows.base, rows[one]))
  if (side === undefined) return undefined
  const [old, own, other] = [sentenceIn(rows.base), sentenceIn(rows[side]), sentenceIn(rows[opposite(side)])]
  if (other.words === old.words || other.gist === own.gist) return own.words
  // In the table a title is one field, whichever of its words each side changed.
  if (SIDES.every((one) => isRenamedInTable(rows.base, rows[one]))) return null
  const [name = ''] = old.clauses
  const names = [name, nameIn(own.clauses, name), nameIn(other.clauses, name)] as const
  if (
    second &&
    (areTwoNames(...names) || haveRivalWords(...names) || haveRivalWords(old.words, own.words, other.words))
  )
    return null
  const { text, hasConflict } = mergeSentence(old.words, other.words, own.words)
  if (!hasConflict) return text
  // If the other side only changed values in the sentence, they are written into the new one.
  return second === undefined ? own.words : null
}
