import { isCommittee, rollOf } from '#shared/record/adoption/bodies.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { Checkbox } from '../../../ui/Field.tsx'
import { useTask } from '../../../ui/useTask.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { changeVoters, eligibleOf, lacksDelegates, type MotionProps } from './motionDraft.ts'

type Props = MotionProps & { reload: () => Promise<unknown> }

/** Says who would be left out of a vote in the app, and lets the chair tick guests one by one. */
export function RollNotes({ draft, members, onChange, reload }: Props) {
  const words = useMessages(voteFormWords)
  const task = useTask()
  if (draft.method !== 'named' || members.length === 0) return null
  const voters = rollOf(draft, members).map(({ id }) => id)
  const awaited = rollOf(draft, members).filter(({ joinedAt }) => joinedAt === null).length
  const eligible = eligibleOf(draft, members)
  const guests = members.filter(
    ({ id, name, guest }) => guest === true && (voters.includes(id) || !draft.observers.includes(name)),
  )
  const tick = ({ id }: MemberRow, isTicked: boolean): void =>
    onChange(changeVoters(draft, members, isTicked ? [...voters, id] : voters.filter((one) => one !== id)))
  const keep = ({ id }: MemberRow): void =>
    task.run(() =>
      call(memberApi.changeRole, { params: { user: id }, body: { role: 'delegate' } }).then(reload),
    )
  const warning =
    voters.length < eligible
      ? words.unlisted(eligible, voters.length)
      : guests.length === 0 && lacksDelegates(draft, members) && words.noDelegates
  return (
    <>
      {warning && <p className="warning-note small">{warning}</p>}
      {awaited > 0 && <p className="hint text-warn">{words.awaited(awaited)}</p>}
      {!isCommittee(draft.body) && guests.length > 0 && (
        <div className="small" role="group" aria-label={words.guests}>
          <p className="text-warn">{words.guests}</p>
          {guests.map((guest) => (
            <div key={guest.id} className="row">
              <Checkbox
                label={guest.name}
                checked={voters.includes(guest.id)}
                onChange={(isTicked) => tick(guest, isTicked)}
              />
              {voters.includes(guest.id) && (
                <Button small variant="link" onClick={() => keep(guest)}>
                  {words.keep(guest.name)}
                </Button>
              )}
            </div>
          ))}
          <ErrorNote error={task.error} />
        </div>
      )}
    </>
  )
}
