import type { ReactNode } from 'react'
import { HelpLink } from './HelpLink.tsx'
import type { HelpTopic } from './helpTopics.ts'
import { LanguageSelect } from './LanguageSelect.tsx'
import { useTabTitle } from './useTabTitle.ts'

type EntryLayoutProps = { title: string; help?: HelpTopic; children: ReactNode }

/** One card in the middle of the page, for what stands outside the committee's own pages. */
export function EntryLayout({ title, help = 'problems', children }: EntryLayoutProps) {
  useTabTitle(null)
  return (
    <main className="card-page">
      <div className="card">
        <h1>{title}</h1>
        {children}
        <LanguageSelect />
        <HelpLink topic={help} />
      </div>
    </main>
  )
}
