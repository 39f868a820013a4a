import { useState } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Me } from '#shared/wire/api.ts'
import { affiliationApi, type AffiliationPeek } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import type { PageProps } from '../types.ts'
import { affiliationWords } from './messages/affiliation.ts'
import { entryWords } from '../../features/entry/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { type EntryProps, LinkPending, NameField, useSending } from '../../features/entry/entryForm.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { ErrorNote, ErrorText } from '../../ui/ErrorNote.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { navigate } from '../../lib/router.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import { Form } from '../../ui/Form.tsx'

const JoinError = ({ error }: { error: unknown }) => {
  const words = useMessages(affiliationWords)
  const code = error instanceof ResponseError ? error.code : null
  if (code !== 'name-taken' && code !== 'link-invalid') return <ErrorNote error={error} />
  return <ErrorText>{code === 'name-taken' ? words.nameTaken : words.badLink}</ErrorText>
}

type ExistingProps = EntryProps & { account: AffiliationPeek['accounts'][number]; federation: string }

function ExistingCommittee({ token, onEntered, account, federation }: ExistingProps) {
  const words = useMessages(affiliationWords)
  const { user, role, parent, committee } = account
  const { submit, busy, error } = useSending(async () =>
    onEntered(await call(affiliationApi.join, { body: { token }, from: user.id })),
  )
  if (parent?.id === federation)
    return (
      <>
        <p>{words.joined(committee.name)}</p>
        <HomeButton />
      </>
    )
  if (!mayInvite(role)) return <p>{words.needsChair(committee.name)}</p>
  if (parent !== null) return <p>{words.elsewhere(committee.name, parent.name)}</p>
  return (
    <>
      <JoinError error={error} />
      <Button variant="primary" disabled={busy} onClick={submit}>
        {words.join(committee.name)}
      </Button>
    </>
  )
}

function NewCommittee({ token, onEntered }: EntryProps) {
  const words = useMessages(affiliationWords)
  const entry = useMessages(entryWords)
  const [committee, setCommittee] = useState('')
  const [chair, setChair] = useState('')
  const { submit, busy, error } = useSending(async () =>
    onEntered(await call(affiliationApi.found, { body: { token, committee, chair } })),
  )
  return (
    <Form onSubmit={submit}>
      <NameField
        label={entry.committee}
        hint={entry.committeeHint}
        value={committee}
        onChange={setCommittee}
      />
      <NameField label={words.chairName} value={chair} onChange={setChair} />
      <JoinError error={error} />
      <Button type="submit" variant="primary" disabled={busy}>
        {words.create}
      </Button>
      <p className="soft">{words.existing}</p>
    </Form>
  )
}

const thenOpen = (enter: EntryProps['onEntered'], path: string) => async (me: Me) => {
  await enter(me)
  navigate(path, { replace: true })
}

function Invitation({ token, onEntered }: PageProps) {
  const words = useMessages(affiliationWords)
  const { data, error } = useServerData('invitation', () => call(affiliationApi.peek, { body: { token } }))
  const [isCreating, setCreating] = useState(false)
  // The usual message for an ended link says to ask one's chair.
  const failure = error instanceof ResponseError ? new ResponseError(error.code) : error
  if (data === undefined) return <LinkPending error={failure ?? null} sentence={words.badLink} />
  const { federation, accounts } = data
  return (
    <EntryLayout help="federation" title={federation.name}>
      <p>{words.intro}</p>
      <p className="soft">{words.privacy}</p>
      {accounts.map((account) => (
        <ExistingCommittee
          key={account.user.id}
          token={token}
          account={account}
          federation={federation.id}
          onEntered={thenOpen(onEntered, '/committee')}
        />
      ))}
      {isCreating || accounts.length === 0 ? (
        <NewCommittee token={token} onEntered={thenOpen(onEntered, '/')} />
      ) : (
        <Button onClick={() => setCreating(true)}>{words.another}</Button>
      )}
    </EntryLayout>
  )
}

/** A federation's invitation: join with a committee that one chairs, or create one. */
export default function AffiliatePage(props: PageProps) {
  return <Invitation key={props.token} {...props} />
}
