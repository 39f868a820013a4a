import { Redirect } from 'wouter'
import { mayInvite } from '#shared/record/permissions.ts'
import { CommitteeHeader } from '../../features/account/CommitteeHeader.tsx'
import { personWords } from '../../features/account/messages.ts'
import { ArchiveSection } from '../../features/committee/ArchiveSection.tsx'
import { MoveSection } from '../../features/move/MoveSection.tsx'
import { BackupSection } from '../../features/status/BackupSection.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import '../../features/committee/committee.css'

/** The chair's settings for one committee. The server's own are in the office plugin. */
export default function CommitteeSettingsPage() {
  const { role } = useMe()
  const { settings: title } = useMessages(personWords).tabs
  useTabTitle(title)
  if (!mayInvite(role)) return <Redirect to="/committee" replace />
  return (
    <>
      <CommitteeHeader current="settings" />
      <main className="page committee">
        <h1>{title}</h1>
        <Slot name="committeeSettings" />
        <BackupSection />
        <ArchiveSection />
        <MoveSection />
      </main>
    </>
  )
}
