import { useState, useSyncExternalStore } from 'react'
import { participation } from '../../../shared/consultation/progress.ts'
import { renderDocument } from '../../../shared/render/render.ts'
import { accessApi } from '../../../shared/wire/routes/access.ts'
import { formatDate } from '../../i18n/dates.ts'
import type { PlanProps } from '../adoption/steps.ts'
import { call } from '../../api/call.ts'
import { useLanguage } from '../../i18n/language.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { publicityWords } from '../publish/messages.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useMe } from '../../ui/useMe.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'

const MAX_EXPANDED_NAMES = 30

/** Who has read and commented, and a reminder for the group chat. */
export default function ProgressDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const me = useMe()
  const { journal, plan, doc } = session
  const words = useMessages(consultationWords)
  const { localOnly } = useMessages(publicityWords)
  const language = useLanguage()
  const { deadline, readers } = useRecord(journal, 'consultation').state
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const { data: audience, error } = useServerData('audience', () =>
    call(accessApi.audience, { params: { plan } }),
  )
  const [title] = useState(() => renderDocument(doc).title ?? '')
  const [mentions, setMentions] = useState(false)
  const others = audience?.filter(({ id, via }) => via !== null && id !== me.user.id) ?? []
  const groups = participation(others, readers, threads)
  const reminder = [
    words.remind(title, deadline ? formatDate(deadline.date, language) : ''),
    new URL(`/plan/${plan}`, me.url).href,
    mentions ? groups.unread.map(({ name }) => `@${name}`).join(' ') : '',
  ]
    .join('\n')
    .trim()
  return (
    <FormDialog title={words.progress} onClose={onClose}>
      <ErrorNote error={error} />
      {audience && others.length === 0 && <p className="warning-note">{words.alone}</p>}
      {others.length > 0 &&
        (['unread', 'read', 'commented'] as const).map((group) => (
          <details key={group} open={groups[group].length <= MAX_EXPANDED_NAMES}>
            <summary>{words.groups[group](groups[group].length)}</summary>
            <ul className="list row">
              {groups[group].map(({ id, name, joinedAt, remarks }) => (
                <li key={id} className="badge tone-neutral">
                  {name}
                  {joinedAt === null && ` · ${words.notJoined}`}
                  {remarks > 0 && ` · ${words.remarks(remarks)}`}
                </li>
              ))}
            </ul>
          </details>
        ))}
      <fieldset>
        <legend>{words.reminder}</legend>
        {!me.shareable && <p className="warning-note">{localOnly}</p>}
        <p className="note tone-neutral prewrap">{reminder}</p>
        <div className="row">
          <CopyButton text={reminder} />
          {groups.unread.length > 0 && (
            <Checkbox label={words.mentionUnread} checked={mentions} onChange={setMentions} />
          )}
        </div>
      </fieldset>
    </FormDialog>
  )
}
