const POLL_MS = 20_000

/** Calls `refresh` regularly while the page is visible, and when it or the network comes back. Returns a function that stops. */
export function poll(refresh: () => void): () => void {
  const tick = (): void => {
    if (!document.hidden) refresh()
  }
  const timer = setInterval(tick, POLL_MS)
  document.addEventListener('visibilitychange', tick)
  addEventListener('online', tick)
  return () => {
    clearInterval(timer)
    document.removeEventListener('visibilitychange', tick)
    removeEventListener('online', tick)
  }
}
