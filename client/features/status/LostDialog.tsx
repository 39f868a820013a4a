import type { ReactNode } from 'react'
import { eventApi } from '#shared/wire/routes/events.ts'
import { lostApi, type LostInPlan, type LostRow } from '#shared/wire/routes/lost.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { announceKept } from '../../sync/record/lostStore.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useTask } from '../../ui/useTask.ts'
import { LostEntry } from './LostEntry.tsx'
import { newerWords } from './messages/newer.ts'

/** The chair's list of the events that members' devices hold and a plan's record lacks. */
export function LostDialog({
  lost: { plan, events },
  onClose,
}: {
  lost: LostInPlan
  onClose: () => void
}): ReactNode {
  const words = useMessages(newerWords)
  const task = useTask<unknown>()
  const params = { plan }
  const review = (): Promise<void> =>
    call(lostApi.review, { params, body: { events: events.map(({ id }) => id) } }).then(announceKept)
  const eraseAgain = async ({ id, erasure }: LostRow): Promise<void> => {
    if (erasure) await call(eventApi.append, { params, body: { id, body: erasure.body } }).then(announceKept)
  }
  const action = (
    <Button variant="primary" disabled={task.isRunning} onClick={() => task.run(review)}>
      {words.reviewed}
    </Button>
  )
  return (
    <Dialog
      help="backups"
      title={words.chairTitle}
      description={words.chairLead}
      isDone
      action={action}
      onClose={onClose}
    >
      <ul className="list stack">
        {events.map((event) => (
          <LostEntry
            key={`${event.id} ${event.heldBy}`}
            plan={plan}
            event={event}
            texts={event.erasure?.content ?? []}
          >
            <div className="row">
              <span className="hint">{words.heldBy(event.heldBy ?? words.unknown)}</span>
              {event.erasure && (
                <ConfirmButton
                  small
                  action={words.eraseAgain}
                  title={words.eraseAgain}
                  body={words.eraseBody}
                  onConfirm={() => eraseAgain(event)}
                />
              )}
            </div>
          </LostEntry>
        ))}
      </ul>
      <ErrorNote error={task.error} />
    </Dialog>
  )
}
