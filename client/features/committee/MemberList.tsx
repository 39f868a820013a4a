import { useRef, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import { Role } from '#shared/record/roles.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { ListedRole, memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import type { RunAndRefetch } from '../../ui/change.ts'
import { ConfirmButton, ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { optionsOf, Select } from '../../ui/Select.tsx'
import { useMe } from '../../ui/useMe.ts'
import { accessWords } from '../share/messages/access.ts'
import { peopleWords } from '../share/messages/people.ts'
import { useNameSearch } from '../share/useNameSearch.tsx'
import { MemberActions } from './MemberActions.tsx'
import { committeeWords } from './messages/committee.ts'
import { RenameButton } from './RenameDialog.tsx'

type Actions = { change: RunAndRefetch; onError: (error: unknown) => void }

/** Adds people who have not joined yet. */
function RosterForm({ change, onError }: Actions) {
  const words = useMessages(peopleWords)
  const common = useMessages(commonWords)
  const [text, setText] = useState('')
  const [role, setRole] = useState<ListedRole>('delegate')
  const [known, setKnown] = useState(0)
  const names = text.split('\n').flatMap((line) => line.trim() || [])
  const add = (): void => {
    if (names.length === 0) return
    change(call(memberApi.addToRoster, { body: { names, role } })).then((added) => {
      setText('')
      setKnown(names.length - added.length)
    }, onError)
  }
  return (
    <Form className="stack gap-2" onSubmit={add}>
      <TextArea label={words.rosterNames} rows={2} value={text} onChange={setText} />
      <div className="row">
        <Select
          className="select compact"
          label={words.rosterRole}
          options={optionsOf(ListedRole.options, (one) => common.role[one])}
          value={role}
          onChange={setRole}
        />
        <Button type="submit">{words.rosterAdd}</Button>
      </div>
      <p className="hint" role="status">
        {known > 0 ? words.rosterKnown(known) : words.rosterIntro}
      </p>
    </Form>
  )
}

function AccessFields({
  member,
  hasAllPlans,
  change,
  onError,
}: Actions & { member: MemberRow; hasAllPlans: boolean }) {
  const words = useMessages(accessWords)
  const people = useMessages(peopleWords)
  const common = useMessages(commonWords)
  const committee = useMessages(committeeWords)
  const [demotion, setDemotion] = useState<Role | null>(null)
  const setRole = (role: Role): Promise<unknown> =>
    change(call(memberApi.changeRole, { params: { user: member.id }, body: { role } }))
  const hasJoined = member.joinedAt !== null
  const roles = hasJoined || member.role === 'chair' ? Role.options : ListedRole.options
  return (
    <>
      {hasJoined && !seesAllPlans(member.role) && !member.guest && (
        <Select
          className="select compact"
          label={words.scopeOf(member.name)}
          options={{ shared: words.sharedPlans, all: words.allPlans }}
          value={hasAllPlans ? 'all' : 'shared'}
          onChange={(scope) => {
            const body = { users: [member.id], allPlans: scope === 'all' }
            change(call(accessApi.setAllPlans, { body })).catch(onError)
          }}
        />
      )}
      <Select
        className="select compact"
        label={people.roleOf(member.name)}
        options={optionsOf<Role | 'guest'>(member.guest ? ['guest', ...roles] : roles, (one) =>
          one === 'guest' ? common.guest : common.role[one],
        )}
        value={member.guest ? 'guest' : member.role}
        onChange={(role: Role | 'guest') => {
          if (role === 'guest') return
          if (hasJoined && member.role === 'chair' && role !== 'chair') setDemotion(role)
          else setRole(role).catch(onError)
        }}
      />
      {demotion !== null && (
        <ConfirmDialog
          title={committee.demoteAsk(member.name, common.role[demotion])}
          action={committee.demote}
          onConfirm={() => setRole(demotion)}
          onClose={() => setDemotion(null)}
        >
          {committee.demoteBody}
        </ConfirmDialog>
      )}
    </>
  )
}

type MemberListProps = Actions & { members: readonly MemberRow[]; withAllPlans: ReadonlySet<UserId> }

/** Everybody with their role, joined or not. A chair can manage all the others. */
export function MemberList({ members, withAllPlans, change, onError }: MemberListProps) {
  const me = useMe()
  const words = useMessages(committeeWords)
  const people = useMessages(peopleWords)
  const common = useMessages(commonWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const { matches, searchField } = useNameSearch(members)
  const broad = members
    .filter(({ id, role }) => withAllPlans.has(id) && !seesAllPlans(role))
    .map(({ id }) => id)
  const drop = (user: UserId): void => {
    // The button goes with its line.
    heading.current?.focus()
    change(call(memberApi.remove, { params: { user } })).catch(onError)
  }
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {people.members}
      </h2>
      {broad.length > 0 && (
        <div className="warning-note row between">
          {words.broad(broad.length)}
          <ConfirmButton
            action={words.narrow}
            title={words.narrowAsk}
            body={words.narrowBody}
            focusAfter={heading}
            onConfirm={() => change(call(accessApi.setAllPlans, { body: { users: broad, allPlans: false } }))}
          />
        </div>
      )}
      {mayChangeRole(me.role) && <RosterForm change={change} onError={onError} />}
      {searchField}
      <ul className="list rows">
        {matches.map((member) => (
          <li key={member.id}>
            <span>{member.name}</span>
            <span className="soft">
              {member.joinedAt === null
                ? people.unclaimed
                : member.guest
                  ? people.guestMay
                  : people.may[member.role]}
              {member.listed && member.joinedAt !== null && ` · ${people.claimed(dayOf(member.joinedAt))}`}
            </span>
            <span className="row push">
              {mayChangeRole(me.role) && member.id !== me.user.id ? (
                <>
                  <AccessFields
                    member={member}
                    hasAllPlans={withAllPlans.has(member.id)}
                    change={change}
                    onError={onError}
                  />
                  {member.joinedAt === null ? (
                    <Button aria-label={people.dropName(member.name)} onClick={() => drop(member.id)}>
                      {people.drop}
                    </Button>
                  ) : (
                    <MemberActions member={member} change={change} focusAfter={heading} />
                  )}
                </>
              ) : member.guest ? (
                common.guest
              ) : (
                common.role[member.role]
              )}
              {mayChangeRole(me.role) && member.id === me.user.id && <RenameButton self={member} />}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
