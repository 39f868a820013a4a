import { useRef } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { calendarApi } from '#shared/plugins/year/routes/calendars.ts'
import { call } from '../../../api/call.ts'
import { localeOf, useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { openDownload } from '../../../lib/saveAsFile.ts'
import { publicityWords } from '../../../features/publish/messages.ts'
import { yearWords } from './messages.ts'
import { useTask } from '../../../ui/useTask.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { LinkCard } from '../../../ui/LinkCard.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { LocalOnlyNote } from '../../../ui/LocalOnlyNote.tsx'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ConfirmButton } from '../../../ui/ConfirmDialog.tsx'

/** `url` is known only just after creation. */
type Subscription = { createdAt: number; url?: string }

type FeedProps = {
  kind: 'plan' | 'personal'
  get: () => Promise<Subscription | null>
  create: () => Promise<Required<Subscription>>
  revoke: () => Promise<unknown>
  createDownload: () => Promise<{ path: string }>
}

function Feed({ kind, get, create, revoke, createDownload }: FeedProps) {
  const lang = useLanguage()
  const words = yearWords[lang]
  const heading = useRef<HTMLHeadingElement>(null)
  const { data, error, mutate } = useServerData(kind, get, { revalidateOnReconnect: false })
  const task = useTask<unknown>()
  const renew = async (): Promise<void> => {
    const subscription = await create()
    await mutate(subscription, { revalidate: false })
    heading.current?.focus()
  }
  // Through a short-lived link, because a chat app hands a download to a browser that is not signed in.
  const download = async (): Promise<void> => openDownload((await createDownload()).path)
  const turnOff = async (): Promise<void> => {
    await revoke()
    await mutate(null, { revalidate: false })
  }
  const confirm = { title: words.feed[kind], body: words.revokeBody, focusAfter: heading }
  const created = data
    ? words.created(new Date(data.createdAt).toLocaleDateString(localeOf(lang), { dateStyle: 'long' }))
    : ''
  const downloadButton = <Button onClick={() => task.run(download)}>{words.download}</Button>
  return (
    <section className="year-feed">
      <h3 ref={heading} tabIndex={-1}>
        {words.feed[kind]}
      </h3>
      <p className="soft">{words.feedHint[kind]}</p>
      <ErrorNote error={error ?? task.error} />
      {data === null && (
        <div className="row">
          <Button variant="primary" onClick={() => task.run(renew)}>
            {words.create}
          </Button>
          {downloadButton}
        </div>
      )}
      {data?.url ? (
        <LinkCard link={data.url} title={created} note={words.linkNote} label={words.link} qr={words.qr} />
      ) : (
        <p>{created}</p>
      )}
      {data && (
        <div className="row">
          {data.url && <a href={data.url.replace(/^https?/u, 'webcal')}>{words.openApp}</a>}
          {downloadButton}
          <ConfirmButton {...confirm} action={words.reset} onConfirm={renew} />
          <ConfirmButton {...confirm} action={words.revoke} onConfirm={turnOff} />
        </div>
      )}
    </section>
  )
}

export default function SubscribeDialog({ plan, onClose }: { plan: PlanId; onClose: () => void }) {
  const words = useMessages(yearWords)
  const { localOnly } = useMessages(publicityWords)
  const request = { params: { plan } }
  return (
    <FormDialog help="months" title={words.subscribe} onClose={onClose}>
      <p>{words.howTo}</p>
      <p className="soft">{words.privateAddress}</p>
      <LocalOnlyNote>{localOnly}</LocalOnlyNote>
      <Feed
        kind="plan"
        get={() => call(calendarApi.get, request)}
        create={() => call(calendarApi.create, request)}
        revoke={() => call(calendarApi.revoke, request)}
        createDownload={() => call(calendarApi.createDownload, request)}
      />
      <Feed
        kind="personal"
        get={() => call(calendarApi.getPersonal)}
        create={() => call(calendarApi.createPersonal)}
        revoke={() => call(calendarApi.revokePersonal)}
        createDownload={() => call(calendarApi.createPersonalDownload)}
      />
    </FormDialog>
  )
}
