import { EventId, type UserId } from '#shared/plan/ids.ts'
import { erasureApi } from '#shared/wire/routes/erasure.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { releaseConnections } from '../storage/idb.ts'

const POLL_MS = 10 * 60_000
/**
 * Where Chromium keeps IndexedDB in SQLite, overwritten values stay in a database's log until no tab has had it open for
 * two seconds. A page that is loading opens it again at once, so every tab lets go several times.
 */
const RELEASE_MS = [0, 5_000, 60_000]

function releaseSoon(): void {
  for (const wait of RELEASE_MS) setTimeout(releaseConnections, wait)
}

async function applyErasures(user: UserId, onErased: () => void): Promise<void> {
  const key = `gongni.erasures.${user}`
  const after = EventId.safeParse(localStorage.getItem(key)).data
  const notices = await call(erasureApi.notices, { query: { after }, from: user })
  if (notices.last === null) return
  const { forgetErased } = await import('./forgetErased.ts')
  await forgetErased(user, notices)
  localStorage.setItem(key, notices.last)
  onErased()
}

/** Applies others' erasures now, whenever the network returns, and regularly. Returns a function that stops. */
export function watchErasures(user: UserId): () => void {
  const tabs = new BroadcastChannel('gongni.erasures')
  tabs.addEventListener('message', releaseSoon)
  const broadcast = tabs.postMessage.bind(tabs)
  const onErased = (): void => {
    releaseSoon()
    broadcast('erased')
  }
  const check = (): void =>
    void applyErasures(user, onErased).catch((cause: unknown) => {
      if (!(cause instanceof NetworkError || cause instanceof ResponseError)) console.warn('erasures:', cause)
    })
  check()
  const timer = setInterval(check, POLL_MS)
  addEventListener('online', check)
  return () => {
    clearInterval(timer)
    tabs.close()
    removeEventListener('online', check)
  }
}
