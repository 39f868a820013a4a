import { useSyncExternalStore } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { hasLoadFailed, isWaitingForNetwork } from '../lib/prefetch.ts'

/** Placeholder for a chunk that is loading or waiting for the network. */
export function Loading({ className }: { className: string }) {
  const words = useMessages(commonWords)
  const isOffline = useSyncExternalStore(isWaitingForNetwork.subscribe, isWaitingForNetwork.get)
  const hasFailed = useSyncExternalStore(hasLoadFailed.subscribe, hasLoadFailed.get)
  return (
    <p className={className} role="status">
      {!hasFailed && (isOffline ? words.needsNetwork : words.loading)}
    </p>
  )
}
