/** The verdicts that a change stores beside its steps. */
import { FIELD_NAMES, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { renamedKey } from '#shared/plan/decisions/renames.ts'
import { givenName, nameKey } from '#shared/plan/decisions/nameKeys.ts'
import {
  asReadKey,
  droppedKey,
  enteredKey,
  judgedBlocks,
  verdictKey,
  type Verdicts,
} from '#shared/plan/decisions/verdicts.ts'
import { formerRejections, type Reading } from '#shared/reading/reader/entries.ts'
import { formerEntry } from '../costs/formerEntry.ts'
import { costAt } from '../costs/sums.ts'
import { entryIn, readingOf } from '../fields/entry.ts'
import type { Operation, RowRef } from '../operations.ts'
import type { Answer, WorkingCopy } from '../change/workingCopy.ts'

/** The key of each verdict that an entry can have. */
export const ENTRY_KEYS: Answer['keyOf'][] = [
  verdictKey,
  droppedKey,
  asReadKey,
  ...FIELD_NAMES.map((field) => (reading: Reading) => enteredKey(reading, field)),
]

/** A verdict is stored under its entry's words, so an edit of those needs it again: a rejected entry must not return. */
function carriedOver(copy: WorkingCopy): Answer[] {
  const { verdicts = {} } = copy.first.front
  const judged = judgedBlocks(verdicts)
  const edited = new Set(
    copy.steps.flatMap((step) => (step.type === 'edit' && judged.has(step.block) ? step.block : [])),
  )
  return [...edited].flatMap((block) => {
    const entries = copy.firstEntriesIn(block)
    const text = copy.first.sourceOf(block)?.block.text ?? ''
    const former = formerRejections(
      entries.map(({ reading }) => reading),
      text,
      verdicts,
    )
    return entries.flatMap((about) =>
      ENTRY_KEYS.map((keyOf) => {
        const key = keyOf(about.reading)
        return { about, keyOf, verdict: verdicts[key] ?? former[key] }
      }),
    )
  })
}

/** Confirms the listed twins whose words or sums change, because either might hide them (`isKeptTwin`). */
function keptTwins(copy: WorkingCopy): Answer[] {
  const { plan, text, sourceOf } = copy.first
  const blocks = new Set([
    ...copy.steps.flatMap((step) => (step.type === 'edit' ? step.block : [])),
    ...copy.expectedSums.map(({ words }) => words.block),
  ])
  return plan.goals
    .filter(({ block }) => blocks.has(block) && text.rejected.has(block))
    .flatMap(({ block, start }) => {
      const twin = sourceOf(block)?.reading.twins?.find(({ goal }) => goal.start === start)
      return copy.firstEntriesIn(block).filter(({ reading }) => reading === twin?.goal)
    })
    .map((about) => ({ about, keyOf: verdictKey, verdict: 'right' }))
}

/** A merge follows a cost that was a goal or an item as that entry. */
function rowTitle(copy: WorkingCopy, row: RowRef): string | undefined {
  if (row.kind === 'cost') {
    const cost = costAt(copy.first, row)
    return cost && (formerEntry(copy, cost)?.reading.title ?? cost.sum.title)
  }
  const entry = entryIn(copy.first, row)
  return entry ? readingOf(entry)?.title : undefined
}

/** What tells a merge that a row was renamed or deleted. */
export function renameVerdicts(copy: WorkingCopy, operation: Operation): Verdicts {
  if (operation.type !== 'set' && operation.type !== 'delete') return {}
  const now = operation.type === 'delete' ? '' : operation.changes.what
  if (now === undefined) return {}
  const old = rowTitle(copy, operation.entry)
  return old ? { [renamedKey(old, withoutLabelled(now))]: 'right' } : {}
}

/** The former owners whom the text still names. */
function stillNamed({ formerOwners, blocks }: WorkingCopy): string[] {
  return [...new Set(formerOwners)].filter((name) => {
    const words = givenName(name)
    return blocks.some(({ text }) => text.includes(words) && withoutLabelled(text).includes(words))
  })
}

export function verdictsAfter(copy: WorkingCopy): Verdicts {
  const { verdicts: stored = {} } = copy.first.front
  const verdicts: Verdicts = {}
  for (const { about, keyOf, verdict } of [...carriedOver(copy), ...keptTwins(copy), ...copy.answers]) {
    const now = verdict && copy.follow(about)
    if (now) verdicts[keyOf(now.reading)] = verdict
  }
  for (const key of stillNamed(copy).map(nameKey)) if (stored[key] === undefined) verdicts[key] = 'right'
  return verdicts
}
