import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { navigate, useFragment } from '../../lib/router.ts'
import type { EntryProps } from '../entry/entryForm.tsx'
import { LoginPage } from '../entry/LoginPage.tsx'
import { moveWords } from './messages.ts'

function goOn(): void {
  const hasFile = new URLSearchParams(location.search).has('import')
  navigate(hasFile ? '/device?import' : '/', { replace: true })
}

/** Where the old address sends a member, with a login link that is longer than the others. */
export default function ArrivalPage({ onEntered }: Pick<EntryProps, 'onEntered'>): ReactNode {
  const words = useMessages(moveWords)
  const token = useFragment()
  return <LoginPage key={token} token={token} onEntered={onEntered} onDone={goOn} badLink={words.badLink} />
}
