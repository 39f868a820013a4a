import { useMemo } from 'react'
import type * as Y from 'yjs'
import type { BlockId, UserId } from '#shared/plan/ids.ts'
import type { OpenConflict } from '#shared/record/conflicts.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import type { Conflict, Patch } from '#shared/text/merge/merging/conflict.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { reviewWords } from './messages/review.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useUserNames } from '../../ui/useNames.ts'
import { authorWords } from '../history/authorMessages.ts'
import { useChangeAuthors } from '../history/useChangeAuthors.ts'
import { bothOwners } from './bothOwners.ts'
import { cellNames, conflictTrace } from './conflictPlace.ts'
import { VersionsCard } from './VersionsCard.tsx'

export type ConflictListProps = {
  session: PlanSession
  conflicts: readonly OpenConflict[]
  user: UserId
  editable: boolean
  onGo?: (block: BlockId) => void
  /** Given while the task table is on the screen. */
  onGoToRow?: ((key: string) => void) | undefined
  /** Deciding removes the card, so the caller must move the focus. */
  onDecided: () => void
}

/** For an attribute, an empty version is its default. */
const isDeletion = (kind: OpenConflict['kind'], base: string, version: string): boolean =>
  version === '' && base !== '' && !['attribute', 'front', 'position'].includes(kind)

const keepBoth = (doc: Y.Doc, conflict: Conflict): Patch | null =>
  keepingBoth(conflict)?.patch ?? bothOwners(doc, conflict)

export function ConflictList({ session, conflicts, user, editable, ...handlers }: ConflictListProps) {
  const words = useMessages(reviewWords)
  const reading = useMessages(readingWords)
  const names = useUserNames(
    session.journal,
    conflicts.flatMap(({ oursBy, theirsBy }) => [oursBy, ...theirsBy]),
  )
  const { restore } = useMessages(authorWords)
  const blocks = useMemo(() => blocksOfDoc(session.doc).blocks, [session.doc])
  const { authorsOf } = useChangeAuthors(
    session,
    conflicts.flatMap((conflict) => conflictTrace(conflict).changes),
  )
  const nameOf = (id: UserId, name = names.get(id)): string =>
    id === user ? words.you : name || words.someone
  /** The log knows who deleted or moved. The record only has who typed, which also serves offline. */
  const theirNames = (conflict: OpenConflict): string => {
    const { changes, actions } = conflictTrace(conflict)
    const answers = changes.flatMap((change) => authorsOf(change) ?? [])
    const traced = answers.flatMap((authors) => actions.flatMap((action) => authors[action]))
    const found = new Map(traced.flatMap((one) => (one === null ? [] : [[one.id, nameOf(one.id, one.name)]])))
    if (found.size === 0 || (!actions.includes('wrote') && conflict.kind !== 'position'))
      for (const id of conflict.theirsBy) if (!found.has(id)) found.set(id, nameOf(id))
    return reading.list([...found.values()]) || (answers.length > 0 ? words.unknown : words.someone)
  }
  const labelOf = ({ kind, base }: OpenConflict, version: string, who: string): string => {
    if (kind === 'position') return words.movedBy(who)
    return isDeletion(kind, base, version) ? words.deletedBy(who) : words.editBy(who)
  }
  return (
    <ul className="list">
      {conflicts.map((conflict) => {
        const { kind, base, theirs, ours } = conflict
        const cell = kind === 'text' || kind === 'attribute' ? cellNames(blocks, conflict.block) : null
        const areRivals = keepingBoth(conflict) !== null
        return (
          <VersionsCard
            key={conflict.id}
            doc={session.doc}
            conflict={conflict}
            place={cell === null ? (areRivals ? words.bothAdded : '') : words.cell(cell.row, cell.column)}
            labels={{
              ...(!areRivals && { base: words.original }),
              theirs: words.inText(labelOf(conflict, theirs, theirNames(conflict))),
              ours: labelOf(conflict, ours, nameOf(conflict.oursBy)),
            }}
            actions={
              editable
                ? {
                    theirs: words.keep,
                    ours: isDeletion(kind, base, theirs) ? restore : words.use,
                  }
                : {}
            }
            keepBoth={editable ? keepBoth : undefined}
            choose={(choice, options) => session.decideConflict(conflict.id, choice, options)}
            {...handlers}
          />
        )
      })}
    </ul>
  )
}
