import type { ReactNode } from 'react'
import { PageLink } from '../../ui/PageLink.tsx'
import { CommitteeHeader } from '../../features/account/CommitteeHeader.tsx'
import { AccountDraftsNote } from '../../features/status/AccountDraftsNote.tsx'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import '../../features/committee/committee.css'

import './federation.css'

type LayoutProps = { title: string; back?: { to: string; label: string }; children: ReactNode }

export function FederationLayout({ title, back, children }: LayoutProps) {
  useTabTitle(title)
  return (
    <>
      <CommitteeHeader current="federation" />
      <main className="page committee federation">
        {back && (
          <PageLink className="page-link" to={back.to}>
            {back.label}
          </PageLink>
        )}
        <h1>{title}</h1>
        <div className="federation-drafts">
          <AccountDraftsNote />
        </div>
        {children}
      </main>
    </>
  )
}
