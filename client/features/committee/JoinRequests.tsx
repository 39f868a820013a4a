import { mayInvite } from '#shared/record/permissions.ts'
import { joinRequestApi } from '#shared/wire/routes/joinRequests.ts'
import { call } from '../../api/call.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import type { RequestListProps } from './RequestList.tsx'

/** People wait for the chair at the door. The others are many, and only ever approve their own new device. */
const CHAIR_POLL_MS = 4000
const POLL_MS = 30_000

const RequestList = lazyComponent<RequestListProps>(
  () => import('./RequestList.tsx'),
  () => null,
)

type Props = { fold?: (count: number) => string; onDecided?: () => Promise<unknown> }

/** The requests to be let in that this user may decide, if there are any. `fold` hides them behind its label. */
export function JoinRequests({ fold, onDecided }: Props) {
  const { role } = useMe()
  const { data = [], mutate } = useServerData('requests', () => call(joinRequestApi.list), {
    refreshInterval: mayInvite(role) ? CHAIR_POLL_MS : POLL_MS,
    revalidateOnFocus: true,
    isVisible: () => !document.hidden,
    // Without a retry, one failure would stop the polling.
    shouldRetryOnError: true,
    onErrorRetry: (_error, _key, _config, revalidate) => void setTimeout(revalidate, POLL_MS),
  })
  if (data.length === 0) return null
  const list = <RequestList requests={data} reload={() => Promise.all([mutate(), onDecided?.()])} />
  if (fold === undefined) return list
  return (
    <details className="small">
      <summary>{fold(data.length)}</summary>
      {list}
    </details>
  )
}
