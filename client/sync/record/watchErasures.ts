import { EventId, type UserId } from '#shared/plan/ids.ts'
import { erasureApi } from '#shared/wire/routes/erasure.ts'
import { call } from '../../api/call.ts'
import { ApiError, NetworkError } from '../../api/errors.ts'

const POLL_MS = 10 * 60_000

async function applyErasures(user: UserId): Promise<void> {
  const key = `gongni.erasures.${user}`
  const after = EventId.safeParse(localStorage.getItem(key)).data
  const notices = await call(erasureApi.notices, { query: { after }, from: user })
  if (notices.last === null) return
  const { forgetErased } = await import('./forgetErased.ts')
  await forgetErased(user, notices)
  localStorage.setItem(key, notices.last)
}

/** Applies others' erasures now, whenever the network returns, and regularly. Returns a function that stops. */
export function watchErasures(user: UserId): () => void {
  const check = (): void =>
    void applyErasures(user).catch((cause: unknown) => {
      if (!(cause instanceof NetworkError || cause instanceof ApiError)) console.warn('erasures:', cause)
    })
  check()
  const timer = setInterval(check, POLL_MS)
  addEventListener('online', check)
  return () => {
    clearInterval(timer)
    removeEventListener('online', check)
  }
}
