import { mayInvite } from '#shared/record/permissions.ts'
import { joinRequestApi } from '#shared/wire/routes/joinRequests.ts'
import { call } from '../../api/call.ts'
import { PAUSES } from '../../lib/pauses.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import type { RequestListProps } from './RequestList.tsx'

const POLL_MS = 30_000

const RequestList = lazyComponent<RequestListProps>(
  () => import('./RequestList.tsx'),
  () => null,
)

type Props = {
  fold?: (count: number) => string
  summary?: (count: number) => string
  onDecided?: () => Promise<unknown>
}

/** The requests to be let in that this user may decide, if there are any. `summary` shows only their number, and `fold` puts several behind its label. */
export function JoinRequestList({ fold, summary, onDecided }: Props) {
  const { role } = useMe()
  const { data = [], mutate } = useServerData('requests', () => call(joinRequestApi.list), {
    refreshInterval: mayInvite(role) ? PAUSES.requestPoll : POLL_MS,
    revalidateOnFocus: true,
    isVisible: () => !document.hidden,
    // Without a retry, one failure would stop the polling.
    shouldRetryOnError: true,
    onErrorRetry: (_error, _key, _config, revalidate) => void setTimeout(revalidate, POLL_MS),
  })
  if (data.length === 0) return null
  if (summary !== undefined) return <p className="small">{summary(data.length)}</p>
  const list = <RequestList requests={data} reload={() => Promise.all([mutate(), onDecided?.()])} />
  if (fold === undefined || data.length === 1) return list
  return (
    <details className="small">
      <summary>{fold(data.length)}</summary>
      {list}
    </details>
  )
}
