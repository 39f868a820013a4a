import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { navigate, useFragment } from '../../lib/router.ts'
import type { EntryProps } from '../entry/entryForm.tsx'
import { LoginPage } from '../entry/LoginPage.tsx'
import { parseAwaited, setAwaited } from './awaitedWork.ts'
import { moveWords } from './messages.ts'

const goOn = (): void => navigate(parseAwaited(location.search) ? '/device?import' : '/', { replace: true })

/** Where the old address sends a member, with a login link that is longer than the others. */
export default function ArrivalPage({ onEntered }: Pick<EntryProps, 'onEntered'>): ReactNode {
  const words = useMessages(moveWords)
  const token = useFragment()
  const enter: EntryProps['onEntered'] = (me) => {
    setAwaited(me.user.id, parseAwaited(location.search))
    return onEntered(me)
  }
  return <LoginPage key={token} token={token} onEntered={enter} onDone={goOn} badLink={words.badLink} />
}
