import { useRef } from 'react'
import type { UserId } from '../../../shared/plan/ids.ts'
import { mayChangeRole } from '../../../shared/record/permissions.ts'
import { Role } from '../../../shared/record/roles.ts'
import { seesAllPlans } from '../../../shared/record/visibility.ts'
import type { MemberRow } from '../../../shared/wire/api.ts'
import { accessApi } from '../../../shared/wire/routes/access.ts'
import { memberApi } from '../../../shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { accessWords } from '../share/messages/access.ts'
import { committeeWords } from './messages/committee.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import type { Change } from '../../ui/change.ts'
import { useNameSearch } from '../share/useNameSearch.tsx'
import { useMe } from '../../ui/useMe.ts'
import { MemberActions } from './MemberActions.tsx'

type Actions = { change: Change; onError: (error: unknown) => void }

function AccessFields({
  member,
  hasAllPlans,
  change,
  onError,
}: Actions & { member: MemberRow; hasAllPlans: boolean }) {
  const words = useMessages(accessWords)
  const people = useMessages(peopleWords)
  const common = useMessages(commonWords)
  return (
    <>
      {!seesAllPlans(member.role) && (
        <select
          className="language"
          aria-label={words.scopeOf(member.name)}
          value={hasAllPlans ? 'all' : 'shared'}
          onChange={(event) => {
            const body = { users: [member.id], allPlans: event.target.value === 'all' }
            change(call(accessApi.setAllPlans, { body })).catch(onError)
          }}
        >
          <option value="shared">{words.sharedPlans}</option>
          <option value="all">{words.allPlans}</option>
        </select>
      )}
      <select
        className="language"
        aria-label={people.roleOf(member.name)}
        value={member.role}
        onChange={(event) => {
          const body = { role: Role.parse(event.target.value) }
          change(call(memberApi.changeRole, { params: { user: member.id }, body })).catch(onError)
        }}
      >
        {Role.options.map((role) => (
          <option key={role} value={role}>
            {common.role[role]}
          </option>
        ))}
      </select>
    </>
  )
}

type MemberListProps = Actions & { members: readonly MemberRow[]; withAllPlans: ReadonlySet<UserId> }

/** Everybody who has joined. A chair can manage all the others. */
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
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {people.members}
      </h2>
      {broad.length > 0 && (
        <div className="warning-note committee-note">
          {words.broad(broad.length)}
          <ConfirmButton
            className="plain"
            action={words.narrow}
            title={words.narrowAsk}
            body={words.narrowBody}
            focusAfter={heading}
            onConfirm={async () => {
              await change(call(accessApi.setAllPlans, { body: { users: broad, allPlans: false } }))
            }}
          />
        </div>
      )}
      {searchField}
      <ul className="share-list">
        {matches.map((member) => (
          <li key={member.id}>
            <span>{member.name}</span>
            <span className="soft">
              {people.may[member.role]}
              {member.listed && member.joinedAt !== null && ` · ${people.claimed(dayOf(member.joinedAt))}`}
            </span>
            <span className="share-actions push">
              {mayChangeRole(me.role) && member.id !== me.user.id ? (
                <>
                  <AccessFields
                    member={member}
                    hasAllPlans={withAllPlans.has(member.id)}
                    change={change}
                    onError={onError}
                  />
                  <MemberActions member={member} change={change} focusAfter={heading} />
                </>
              ) : (
                common.role[member.role]
              )}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
