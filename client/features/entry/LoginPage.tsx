import { useEffect, useState } from 'react'
import type { LoginPeek } from '#shared/wire/api.ts'
import { loginApi } from '#shared/wire/routes/logins.ts'
import { call } from '../../api/call.ts'
import { entryWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { navigate } from '../../lib/router.ts'
import { SignOut } from '../account/SignOut.tsx'
import { type EntryProps, LinkPending, useSending } from './entryForm.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { Button } from '../../ui/Button.tsx'
import { Form } from '../../ui/Form.tsx'

const goHome = (): void => navigate('/', { replace: true })

/** `badLink` says what to do about a link that does not work. */
type LoginPageProps = EntryProps & { onDone?: () => void; badLink?: string }

/** A personal one-time link: the same person on another device. Whoever else is signed in there is asked first (RULES L2). */
export function LoginPage({ token, onEntered, onDone = goHome, badLink }: LoginPageProps) {
  const words = useMessages(entryWords)
  const [peek, setPeek] = useState<LoginPeek | null>(null)
  const [failed, setFailed] = useState<unknown>(null)
  const [leaving, setLeaving] = useState(false)
  useEffect(() => {
    call(loginApi.peek, { body: { token } }).then(setPeek, setFailed)
  }, [token])
  const { submit, busy, error } = useSending(async () => {
    await onEntered(await call(loginApi.redeem, { body: { token } }))
    onDone()
  })
  if (peek === null) return <LinkPending error={failed} sentence={badLink ?? words.badLogin} />
  const { user, here } = peek
  if (here !== null && here.id !== user.id) {
    return (
      <EntryLayout help="devices" title={peek.committee}>
        <p>{words.otherIsHere(here.name, user.name)}</p>
        <Button variant="primary" onClick={() => setLeaving(true)}>
          {words.otherLeaves(here.name)}
        </Button>
        <Button onClick={goHome}>{words.goInAs(here.name)}</Button>
        {leaving && (
          <SignOut
            who={here}
            onSignedOut={() => setPeek({ ...peek, here: null })}
            onClose={() => setLeaving(false)}
          />
        )}
      </EntryLayout>
    )
  }
  return (
    <EntryLayout help="devices" title={peek.committee}>
      <p>{words.loginIntro(user.name)}</p>
      <Form onSubmit={submit}>
        <ErrorNote error={error} />
        <Button type="submit" variant="primary" disabled={busy}>
          {words.goInAs(user.name)}
        </Button>
      </Form>
    </EntryLayout>
  )
}
