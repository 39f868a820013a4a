import type { UserId } from '#shared/plan/ids.ts'
import { hasIndexedDb } from '../storage/idb.ts'
import { FormDrafts } from './drafts.ts'
import { RecordStore } from './recordStore.ts'
import { RetryLoop } from './retryLoop.ts'

type AccountDrafts = { drafts: FormDrafts }

const opened = new Map<UserId, AccountDrafts>()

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
export function accountDrafts(user: UserId): AccountDrafts {
  const drafts = opened.get(user) ?? open(user)
  opened.set(user, drafts)
  return drafts
}
