import { useEffect, useState } from 'react'
import { startApi } from '../../../shared/wire/routes/start.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { entryWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { navigate } from '../../lib/router.ts'
import { type EntryProps, LinkPending, NameField, useSending } from './entryForm.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { Button } from '../../ui/Button.tsx'

/** The chair's one-time link: two names, and the committee exists. */
export function StartPage({ token, onEntered }: EntryProps) {
  const words = useMessages(entryWords)
  const [works, setWorks] = useState(false)
  const [failed, setFailed] = useState<unknown>(null)
  const [committee, setCommittee] = useState('')
  const [chair, setChair] = useState('')
  useEffect(() => {
    call(startApi.peek, { body: { token } }).then(() => setWorks(true), setFailed)
  }, [token])
  const { submit, busy, error } = useSending(async () => {
    await onEntered(await call(startApi.redeem, { body: { token, committee, chair } }))
    navigate('/', { replace: true })
  })
  if (failed instanceof ApiError && failed.code === 'link-used') {
    return (
      <EntryLayout title={words.startedTitle}>
        <p role="alert">{words.started}</p>
        <HomeButton />
      </EntryLayout>
    )
  }
  if (!works) return <LinkPending error={failed} sentence={words.badStart} />
  return (
    <EntryLayout title={words.startTitle}>
      <p>{words.startIntro}</p>
      <form onSubmit={submit}>
        <NameField
          label={words.committee}
          hint={words.committeeHint}
          value={committee}
          onChange={setCommittee}
        />
        <NameField label={words.yourName} value={chair} onChange={setChair} />
        <ErrorNote error={error} />
        <Button type="submit" variant="primary" disabled={busy}>
          {words.begin}
        </Button>
      </form>
    </EntryLayout>
  )
}
