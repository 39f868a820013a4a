import type { BlockId, UserId } from '../../../shared/plan/ids.ts'
import type { OpenConflict } from '../../../shared/record/conflicts.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { reviewWords } from './messages/review.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useUserNames } from '../../ui/useNames.ts'
import { VersionsCard } from './VersionsCard.tsx'

export type ConflictListProps = {
  session: PlanSession
  conflicts: readonly OpenConflict[]
  user: UserId
  editable: boolean
  onGo: (block: BlockId) => void
  /** Deciding removes the card, so the caller must move the focus. */
  onDecided: () => void
}

export function ConflictList({ session, conflicts, user, editable, onGo, onDecided }: ConflictListProps) {
  const words = useMessages(reviewWords)
  const reading = useMessages(readingWords)
  const names = useUserNames(
    session.journal,
    conflicts.flatMap(({ oursBy, theirsBy }) => [oursBy, ...theirsBy]),
  )
  const nameOf = (id: UserId): string => (id === user ? words.you : (names.get(id) ?? words.someone))
  const labelOf = (ids: readonly UserId[]): string =>
    words.editBy(reading.list(ids.map(nameOf)) || words.someone)
  return (
    <ul className="list">
      {conflicts.map((conflict) => (
        <VersionsCard
          key={conflict.id}
          conflict={conflict}
          labels={{
            base: words.original,
            theirs: words.inText(labelOf(conflict.theirsBy)),
            ours: labelOf([conflict.oursBy]),
          }}
          actions={editable ? { theirs: words.keep, ours: words.use } : {}}
          choose={(choice, options) => session.decideConflict(conflict.id, choice, options)}
          onGo={onGo}
          onDecided={onDecided}
        />
      ))}
    </ul>
  )
}
