import { useEffect, useState } from 'react'
import { startApi } from '#shared/wire/routes/start.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { entryWords } from './messages.ts'
import { startWords } from './startWords.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { navigate } from '../../lib/router.ts'
import { type EntryProps, LinkPending, NameField, useSending } from './entryForm.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { Button } from '../../ui/Button.tsx'
import { Form } from '../../ui/Form.tsx'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import type { RecoverProps } from '../recovery/RecoverForm.tsx'

const RecoverForm = lazyComponent<RecoverProps>(
  () => import('../recovery/RecoverForm.tsx'),
  () => null,
)

/** The chair's one-time link: two names, and the committee exists. Or an earlier one comes back. */
export default function StartPage({ token, onEntered }: EntryProps) {
  const words = useMessages(startWords)
  const entry = useMessages(entryWords)
  const [peek, setPeek] = useState<{ isDataMissing?: true | undefined } | null>(null)
  const [choice, setChoice] = useState<'recover' | 'start' | null>(null)
  const [failed, setFailed] = useState<unknown>(null)
  const [committee, setCommittee] = useState('')
  const [chair, setChair] = useState('')
  useEffect(() => {
    call(startApi.peek, { body: { token } }).then(setPeek, setFailed)
  }, [token])
  const { submit, busy, error } = useSending(async () => {
    await onEntered(await call(startApi.redeem, { body: { token, committee, chair } }))
    navigate('/', { replace: true })
  })
  if (failed instanceof ResponseError && failed.code === 'link-used') {
    return (
      <EntryLayout title={words.startedTitle}>
        <p role="alert">{words.started}</p>
        <HomeButton />
      </EntryLayout>
    )
  }
  if (peek === null) return <LinkPending error={failed} sentence={words.badStart} />
  const isDataMissing = peek.isDataMissing === true
  const isRecovering = choice === null ? isDataMissing : choice === 'recover'
  const waysBack = (
    <>
      <Slot name="firstRun" token={token} isRequested={isRecovering} />
      <RecoverForm token={token} isRequested={isRecovering} onEntered={onEntered} />
    </>
  )
  if (isRecovering) {
    return (
      <EntryLayout help="backups" title={isDataMissing ? words.missingTitle : words.recoverTitle}>
        {isDataMissing && <p role="alert">{words.missing}</p>}
        {waysBack}
        <Button onClick={() => setChoice('start')}>{words.startAnew}</Button>
      </EntryLayout>
    )
  }
  return (
    <EntryLayout help="start" title={words.startTitle}>
      {/* Only what was found shows here, so that nobody starts anew by mistake. */}
      {!isDataMissing && waysBack}
      <p>{words.startIntro}</p>
      <Form onSubmit={submit}>
        <NameField
          label={entry.committee}
          hint={entry.committeeHint}
          value={committee}
          onChange={setCommittee}
        />
        <NameField label={entry.yourName} value={chair} onChange={setChair} />
        <ErrorNote error={error} />
        <Button type="submit" variant="primary" disabled={busy}>
          {words.begin}
        </Button>
      </Form>
      <p>
        <Button variant="link" onClick={() => setChoice('recover')}>
          {words.usedBefore}
        </Button>
      </p>
    </EntryLayout>
  )
}
