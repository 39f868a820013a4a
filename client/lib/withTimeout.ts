/** How long a page waits for the network before it falls back to local data. */
const TIMEOUT_MS = 3_000

/** Resolves to `fallback` after the timeout. The request is not cancelled. */
export function withTimeout<T, E>(request: Promise<T>, fallback: E, ms = TIMEOUT_MS): Promise<T | E> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const timeout = new Promise<E>((resolve) => {
    timer = setTimeout(() => resolve(fallback), ms)
  })
  return Promise.race([request, timeout]).finally(() => clearTimeout(timer))
}
