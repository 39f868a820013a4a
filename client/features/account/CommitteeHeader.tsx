import type { ReactNode } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { AppHeader } from '../../ui/AppHeader.tsx'
import { useMe } from '../../ui/useMe.ts'
import { personWords } from './messages.ts'
import { PersonMenu } from './PersonMenu.tsx'

const TABS = {
  documents: '/',
  people: '/committee',
  federation: '/federation',
  settings: '/committee/settings',
} as const
type Tab = keyof typeof TABS

/** The header of the pages outside a plan. */
export function CommitteeHeader({ current, children }: { current: Tab; children?: ReactNode }) {
  const { committee, role } = useMe()
  const { tabs: words } = useMessages(personWords)
  const common = useMessages(commonWords)
  const tabs: Tab[] = ['documents', 'people']
  if (committee.isFederation && seesAllPlans(role)) tabs.push('federation')
  if (mayInvite(role)) tabs.push('settings')
  return (
    <AppHeader
      lead={
        <>
          <strong>{common.product}</strong>
          <span className="truncate home-committee">{committee.name}</span>
        </>
      }
      tabs={{
        label: committee.name,
        items: tabs.map((tab) => ({ to: TABS[tab], label: words[tab], isCurrent: tab === current })),
      }}
    >
      {children}
      <PersonMenu />
    </AppHeader>
  )
}
