/** The decisions about goals and tasks that a change stores beside its steps. */
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { changedSince, decidedBlocks, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { givenName } from '#shared/plan/decisions/owners.ts'
import { decisionsAbout, partRefOf } from '#shared/plan/decisions/parts.ts'
import { renameDecision } from '#shared/plan/decisions/renames.ts'
import type { Reading } from '#shared/reading/reader/entries.ts'
import { formerEntry } from '../costs/formerEntry.ts'
import { costAt } from '../costs/sums.ts'
import { entryIn, readingOf } from '../fields/entry.ts'
import type { Operation, RowRef } from '../operations.ts'
import type { PendingDecision, WorkingCopy } from '../change/workingCopy.ts'

/** A decision names its entry's words, so an edit of those needs it again: a dropped entry must not return. */
function carriedOver(copy: WorkingCopy): PendingDecision[] {
  const { decisions } = copy.first.front
  const decided = decidedBlocks(decisions)
  const edited = new Set(
    copy.steps.flatMap((step) => (step.type === 'edit' && decided.has(step.block) ? step.block : [])),
  )
  return [...edited]
    .flatMap((block) => copy.firstEntriesIn(block))
    .flatMap((about) =>
      decisionsAbout(about.reading, decisions).map((one) => ({
        about,
        decisionFor: (now: Reading) => ({ ...one, ...partRefOf(now) }),
      })),
    )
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
export function renameNotes(copy: WorkingCopy, operation: Operation): Decisions {
  if (operation.type !== 'set' && operation.type !== 'delete') return {}
  const now = operation.type === 'delete' ? '' : operation.changes.what
  if (now === undefined) return {}
  const old = rowTitle(copy, operation.entry)
  return old ? decisionsOf([renameDecision(old, withoutLabelled(now))]) : {}
}

/** The former owners whom the text still names. */
function stillNamed({ formerOwners, blocks }: WorkingCopy): string[] {
  return [...new Set(formerOwners)].filter((name) => {
    const words = givenName(name)
    return blocks.some(({ text }) => text.includes(words) && withoutLabelled(text).includes(words))
  })
}

export function decisionsAfter(copy: WorkingCopy): Decisions {
  const ofEntries = [...carriedOver(copy), ...copy.answers].flatMap(({ about, decisionFor }) => {
    const now = copy.follow(about)
    return now ? decisionFor(now.reading) : []
  })
  const names = decisionsOf(stillNamed(copy).map((name) => ({ about: 'name', name })))
  return { ...decisionsOf(ofEntries), ...changedSince(copy.first.front.decisions, names) }
}
