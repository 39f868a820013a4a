import { type RefObject, useSyncExternalStore } from 'react'
import { formatTime } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { reviewWords } from './messages/review.ts'
import { syncWords } from '../../i18n/sync.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { VersionsCard } from './VersionsCard.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'

type SetAsideListProps = { session: PlanSession; container: RefObject<HTMLElement | null> }

/** Edits that only this device has, grouped by when and why they were set aside. */
export function SetAsideList({ session, container }: SetAsideListProps) {
  const words = useMessages(reviewWords)
  const { diverged, restored } = useMessages(syncWords)
  const reasons = { ...useMessages(refusals), diverged, restored, 'merged-away': words.blockGone }
  const records = useSyncExternalStore(session.setAsideEdits.subscribe, session.setAsideEdits.get)
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  return records
    .filter(({ edits }) => edits.length > 0)
    .map(({ id, at, reason, edits }) => (
      <section key={id}>
        <p>
          {formatTime(at)} · {reasons[reason]}
        </p>
        {reason === 'plan-frozen' && access?.mayWrite !== true && <p>{words.howToCarry}</p>}
        <ul className="list">
          {edits.map((edit) => (
            <VersionsCard
              key={edit.key}
              doc={session.doc}
              conflict={edit}
              labels={
                // A replaced copy has no base, and may hold colleagues' words too.
                reason === 'diverged' || reason === 'restored'
                  ? { theirs: words.current, ours: words.device }
                  : { base: words.original, theirs: words.current, ours: words.editBy(words.you) }
              }
              actions={access?.mayWrite === true ? { ours: words.useMine } : {}}
              choose={(_choice, options) => session.applySetAside(id, edit.key, options)}
              onDecided={() => container.current?.focus()}
            />
          ))}
        </ul>
        <ConfirmButton
          action={words.discard}
          title={words.discardTitle}
          body={words.discardBody}
          onConfirm={() => session.dropSetAside(id)}
          focusAfter={container}
        />
      </section>
    ))
}
