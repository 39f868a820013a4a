import { type ReactNode, useSyncExternalStore } from 'react'
import { useLocation } from 'wouter'
import type { Me } from '#shared/wire/api.ts'
import { useMessages } from '../../i18n/messages.ts'
import { homeOf } from '../../sync/account/accounts.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { awaitedChanges, readAwaited } from './awaitedWork.ts'
import { moveWords } from './messages.ts'

const GiveUpButton = lazyComponent(
  () => import('./GiveUpButton.tsx'),
  () => null,
)

/** At the new address: leads back to the work that this browser still has at the old one. */
export function AwaitedWorkNote({ me }: { me: Me }): ReactNode {
  const words = useMessages(moveWords)
  const [path] = useLocation()
  useSyncExternalStore(awaitedChanges.subscribe, awaitedChanges.get)
  const work = readAwaited(me.user.id)
  if (work === null) return null
  return (
    <div className="note tone-warn row app-note" role="status">
      <span>{words.awaited(work.from)}</span>
      <a href={work.from + homeOf(me.committee.id)}>{words.goBack}</a>
      {path !== '/device' && <PageLink to="/device?import">{words.importSaved}</PageLink>}
      <GiveUpButton user={me.user.id} />
    </div>
  )
}
