import { useState } from 'react'
import type { MaterialsState } from '#shared/documents/papers/materials.ts'
import { formatDate } from '#shared/plan/formatDate.ts'
import { meetingName } from '#shared/record/adoption/bodies.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { materialWords } from './messages.ts'

const MeetingDetailsDialog = lazyDialog(() => import('../adoption/MeetingDetailsDialog.tsx'))

/** The details that every paper prints. */
export function MeetingSummary({ session, state }: { session: PlanSession; state: MaterialsState }) {
  const { committee } = useMe()
  const lang = useLanguage()
  const words = useMessages(materialWords)
  const [isEditing, setEditing] = useState(false)
  const meeting = meetingOf(state)
  const values = {
    ...meeting,
    time: `${meeting.date ? formatDate(meeting.date, lang) : ''} ${meeting.time}`.trim(),
  }
  const details = ['time', 'place', 'presider', 'recorder', 'contact'] as const
  return (
    <section className="box materials-meeting" aria-label={words.meeting}>
      <div className="row nowrap between">
        <h2>{meetingName(meeting, committee.name, lang)}</h2>
        <Button onClick={() => setEditing(true)}>{words.edit}</Button>
      </div>
      <dl className="row">
        {details.map((detail) => (
          <div key={detail}>
            <dt className="soft">{words.details[detail]}</dt>
            <dd className={values[detail] ? undefined : 'soft'}>{values[detail] || words.blank}</dd>
          </div>
        ))}
      </dl>
      {isEditing && <MeetingDetailsDialog session={session} onClose={() => setEditing(false)} />}
    </section>
  )
}
