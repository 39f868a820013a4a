import { useMemo } from 'react'
import { Redirect } from 'wouter'
import { mayInvite } from '#shared/record/permissions.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { FormerMemberList } from '../../features/erasure/FormerMemberList.tsx'
import { committeeWords } from '../../features/committee/messages/committee.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useFragment } from '../../lib/router.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { MeContext, useMe } from '../../ui/useMe.ts'
import { CommitteeHeader } from '../../features/account/CommitteeHeader.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { useChange } from '../../ui/change.ts'
import { Invitations } from '../../features/share/Invitations.tsx'
import { RecoveredSection } from '../../features/recovery/RecoveredSection.tsx'
import { DeviceList } from '../../features/committee/DeviceList.tsx'
import { JoinRequestList } from '../../features/committee/JoinRequestList.tsx'
import { MemberList } from '../../features/committee/MemberList.tsx'
import { RenameButton } from '../../features/committee/RenameDialog.tsx'
import '../../features/committee/committee.css'

/** The committee's people and one's own devices; for the chair also requests and invitations. */
export default function CommitteePage() {
  const loaded = useMe()
  const words = useMessages(committeeWords)
  const common = useMessages(commonWords)
  useTabTitle(loaded.committee.name)
  const people = useServerData('people', async () => {
    const members = await call(memberApi.list)
    // The chair may have changed since the app loaded.
    const role = members.find(({ id }) => id === loaded.user.id)?.role ?? loaded.role
    return { members, role, withAllPlans: mayInvite(role) ? await call(accessApi.listAllPlans) : [] }
  })
  const { error, ...actions } = useChange(people)
  const { members = [], role = loaded.role, withAllPlans } = people.data ?? {}
  const me = useMemo(() => ({ ...loaded, role }), [loaded, role])
  const joined = members.filter(({ joinedAt }) => joinedAt !== null)
  // The robot's earlier address.
  if (useFragment() === 'robot') return <Redirect to="/committee/settings" replace />
  return (
    <MeContext value={me}>
      <CommitteeHeader current="people" />
      <main className="page committee">
        <div className="row nowrap between">
          <h1>{me.committee.name}</h1>
          {mayInvite(role) && <RenameButton />}
        </div>
        <ErrorNote error={error} />
        <JoinRequestList onDecided={people.mutate} />
        {people.isLoading && <p className="soft">{common.loading}</p>}
        {people.data !== undefined && (
          <>
            <RecoveredSection />
            <Slot name="committee" />
            <MemberList
              members={mayInvite(role) ? members : joined}
              withAllPlans={new Set(withAllPlans)}
              {...actions}
            />
            {mayInvite(role) && (
              <>
                {/* Removing somebody revokes the open links. */}
                <Invitations plan={null} revision={joined.length} />
                <FormerMemberList revision={members.length} />
              </>
            )}
            <DeviceList user={me.user.id} title={words.myDevices} />
          </>
        )}
      </main>
    </MeContext>
  )
}
