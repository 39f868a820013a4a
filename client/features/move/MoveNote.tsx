import type { ReactNode } from 'react'
import { useLocation } from 'wouter'
import { useMessages } from '../../i18n/messages.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { moveWords } from './messages.ts'

/** Points from the other pages to Home, which shows the move. */
export function MoveNote(): ReactNode {
  const words = useMessages(moveWords)
  const [path] = useLocation()
  if (path === '/') return null
  return (
    <p className="note tone-warn row app-note" role="status">
      {words.note}
      <PageLink to="/">{words.showWay}</PageLink>
    </p>
  )
}
