import type { ReactNode } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { PersonMenu } from '../account/PersonMenu.tsx'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import '../committee/committee.css'

import './federation.css'

type LayoutProps = { title: string; back: { to: string; label: string }; children: ReactNode }

export function Layout({ title, back, children }: LayoutProps) {
  const common = useMessages(commonWords)
  useTabTitle(title)
  return (
    <>
      <header className="app-header">
        <strong>{common.product}</strong>
        <PageLink to={back.to}>{back.label}</PageLink>
        <span className="push" />
        <PersonMenu />
      </header>
      <main className="page committee federation">
        <h1>{title}</h1>
        {children}
      </main>
    </>
  )
}
