import { type ReactNode, useEffect, useState, useSyncExternalStore } from 'react'
import { Link, useLocation } from 'wouter'
import { mayCreatePlan, mayInvite } from '#shared/record/permissions.ts'
import type { Me } from '#shared/wire/api.ts'
import { lostApi, type LostInPlan } from '#shared/wire/routes/lost.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { compareWithServer, listNewer, type Newer, uploadAgain } from '../../sync/plans/afterRestore.ts'
import { keptChanges } from '../../sync/record/lostStore.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { DiscardButton, KeptDialog } from './KeptDialog.tsx'
import { LostDialog } from './LostDialog.tsx'
import { newerWords } from './messages/newer.ts'
import { Warning } from './Warning.tsx'

const KEEP_SHOWN = { keepPreviousData: true }

function warn(cause: unknown): void {
  if (!(cause instanceof NetworkError || cause instanceof ResponseError))
    console.warn('after a restore:', cause)
}

function KeptNotes({ me, newer, isListed }: { me: Me; newer: Newer; isListed: boolean }): ReactNode {
  const words = useMessages(newerWords)
  const common = useMessages(commonWords)
  const [path, navigate] = useLocation()
  const [isOpen, setOpen] = useState(false)
  const { plan, absence, hasText, edits, events } = newer
  const [title, address] = [newer.title ?? common.untitled, `/plan/${plan}`]
  const mayUpload = absence === 'missing' && hasText && mayCreatePlan(me.role)
  const upload = async (): Promise<void> => {
    // An open plan would take the new epoch for a restore of its text.
    if (path.startsWith(address)) navigate('/')
    await uploadAgain(me, plan)
    navigate(address)
  }
  return (
    <>
      {absence !== undefined && (
        <Warning>
          {words[absence](title)}
          {absence === 'missing' && !mayUpload && words.askWriter}
          {mayUpload && (
            <ConfirmButton
              action={words.upload}
              title={words.uploadTitle}
              body={words.uploadBody}
              onConfirm={upload}
            />
          )}
          <DiscardButton me={me} newer={newer} />
        </Warning>
      )}
      {edits > 0 && path !== address && (
        <Warning>
          {/* Until the server's text has arrived, every block would count. */}
          {hasText ? words.edits(title, edits) : words.editsUncounted(title)}
          <Link href={address}>{words.open}</Link>
        </Warning>
      )}
      {events.length > 0 && !isListed && (
        <Warning>
          {words.events(title, events.length)}
          <Button onClick={() => setOpen(true)}>{words.view}</Button>
        </Warning>
      )}
      {isOpen && events.length > 0 && <KeptDialog me={me} newer={newer} onClose={() => setOpen(false)} />}
    </>
  )
}

function ChairNote({ lost }: { lost: LostInPlan }): ReactNode {
  const words = useMessages(newerWords)
  const common = useMessages(commonWords)
  const [isOpen, setOpen] = useState(false)
  return (
    <Warning>
      {words.forChair(lost.title ?? common.untitled, lost.events.length)}
      <Button onClick={() => setOpen(true)}>{words.view}</Button>
      {isOpen && <LostDialog lost={lost} onClose={() => setOpen(false)} />}
    </Warning>
  )
}

/** `askedAt` changes with each answer of the server. */
type NewerNotesProps = { me: Me; history: string | undefined; askedAt: number | undefined }

/** After a restore: what this device has kept and, for the chair, what all devices have offered (RULES J13). */
export function NewerNotes({ me, history, askedAt }: NewerNotesProps): ReactNode {
  const user = me.user.id
  const changes = useSyncExternalStore(keptChanges.subscribe, keptChanges.get)
  const [path] = useLocation()
  const { data: kept = [] } = useServerData(`kept ${changes} ${path}`, () => listNewer(user), KEEP_SHOWN)
  const chairKey = mayInvite(me.role) && askedAt !== undefined ? `lost ${askedAt} ${changes}` : null
  const { data: lost = [] } = useServerData(chairKey, () => call(lostApi.list), KEEP_SHOWN)
  useEffect(() => {
    if (history !== undefined && askedAt !== undefined) compareWithServer(user, history).catch(warn)
  }, [user, history, askedAt])
  return (
    <>
      {kept.map((newer) => (
        <KeptNotes
          key={newer.plan}
          me={me}
          newer={newer}
          isListed={lost.some(({ plan }) => plan === newer.plan)}
        />
      ))}
      {lost.map((one) => (
        <ChairNote key={one.plan} lost={one} />
      ))}
    </>
  )
}
