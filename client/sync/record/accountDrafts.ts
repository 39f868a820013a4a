import type { UserId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { hasIndexedDb } from '../storage/idb.ts'
import { FormDrafts } from './drafts.ts'
import { RecordStore } from './recordStore.ts'
import { RetryLoop } from './retryLoop.ts'

type AccountDrafts = { drafts: FormDrafts }

function open(user: UserId): AccountDrafts {
  const store = new RecordStore(user, null)
  const channel = new BroadcastChannel(store.name)
  const drafts = new FormDrafts(store, channel.postMessage.bind(channel, 'changed'))
  const reading = new RetryLoop(async () => {
    try {
      drafts.restore((await store.load()).drafts)
      return 'done'
    } catch (cause) {
      console.warn('drafts:', cause)
      return hasIndexedDb() ? 'retry' : 'done'
    }
  })
  channel.addEventListener('message', reading.request)
  store.onLost(() => {
    drafts.markUnstored()
    reading.retryLater()
  })
  reading.request()
  return { drafts }
}

/** A user's unfinished forms outside any plan. They stay open as long as the tab. */
export const accountDrafts = memoize(open)
