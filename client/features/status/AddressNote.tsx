import { type ReactNode, useSyncExternalStore } from 'react'
import { useLocation } from 'wouter'
import type { Me } from '#shared/wire/api.ts'
import { silentSince } from '../../api/silence.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isServerReachable } from '../../lib/online.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { unsentWork } from '../../sync/holdings/holdings.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { personWords } from '../account/messages.ts'
import { deviceWords } from './messages/device.ts'
import { Warning } from './Warning.tsx'

const SILENT_MS = 10 * 60_000
const CHECK_MS = 60_000

/** A server that is off and one that has moved look the same, so after a while this names both. */
export function AddressNote({ me }: { me: Me }): ReactNode {
  const words = useMessages(deviceWords)
  const person = useMessages(personWords)
  const [path] = useLocation()
  const since = useSyncExternalStore(silentSince.subscribe, silentSince.get)
  const isStranded = async (): Promise<boolean> =>
    Date.now() - (since ?? Infinity) >= SILENT_MS &&
    navigator.onLine &&
    (await unsentWork(signedInAccounts(me).map(({ user }) => user.id))).length > 0 &&
    !(await isServerReachable())
  const { data } = useServerData(since === null ? null : `silent ${since}`, isStranded, {
    refreshInterval: CHECK_MS,
  })
  return (
    data &&
    path !== '/device' && (
      <Warning>
        {words.mayHaveMoved}
        <PageLink to="/device">{person.held}</PageLink>
      </Warning>
    )
  )
}
