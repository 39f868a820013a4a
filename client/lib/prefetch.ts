import { backoff } from './backoff.ts'
import { DownloadError } from './importChunk.ts'
import { createObservable } from './observable.ts'
import { isServerReachable } from './online.ts'

/** Prefetching starts this long after the last chunk was registered, so the page's own load goes first. */
const PREFETCH_DELAY_MS = 1_500
/** Bounds of the retry backoff. */
const MIN_RETRY_MS = 500
const MAX_RETRY_MS = 15_000
/** A request that takes longer counts as offline. */
const TIMEOUT_MS = 5_000

/** True while a chunk failed to load and is waiting for a retry. */
export const isWaitingForNetwork = createObservable(false)

/** True once a part of the page has failed to load in a way that only a reload repairs. */
export const hasLoadFailed = createObservable(false)

/** Set once the first page is ready for use. Background downloads wait for it, to leave it the bandwidth. */
export const isPageReady = createObservable(false)
isPageReady.subscribe(schedulePrefetch)

let queue: (() => Promise<unknown>)[] = []
let timer: ReturnType<typeof setTimeout> | undefined

/**
 * Registers a chunk for background loading, so it opens offline even without a service worker. Returns a loader that
 * retries until the network is back.
 */
export function prefetch<T>(load: () => Promise<T>): () => Promise<T> {
  queue.push(load)
  schedulePrefetch()
  return () => loadWithRetry(load)
}

/** Loads a chunk without waiting for the network to come back. Returns null when offline. */
export async function loadNow<T>(load: () => Promise<T>): Promise<T | null> {
  const timeout = new Promise<false>((resolve) => setTimeout(() => resolve(false), TIMEOUT_MS))
  const loaded = load().then(
    () => true,
    () => false,
  )
  // Keep waiting on a slow connection.
  if (!(await Promise.race([loaded, timeout])) && !(await isServerReachable())) return null
  return load().catch((cause: unknown) => {
    if (cause instanceof DownloadError) return null
    return offerReload(cause)
  })
}

/** Loads a chunk that the page needs, waiting for the network if necessary. */
export const loadWithRetry = <T>(load: () => Promise<T>): Promise<T> => retrying(load).catch(offerReload)

function offerReload(cause: unknown): never {
  hasLoadFailed.set(true)
  throw cause
}

/** Retries with backoff while a download fails or the server is unreachable. */
async function retrying<T>(load: () => Promise<T>, retries = 0): Promise<T> {
  try {
    const chunk = await load()
    isWaitingForNetwork.set(false)
    return chunk
  } catch (cause) {
    // The network may be back. If the chunk still fails, an upgrade has removed it and retrying is useless.
    if (!(cause instanceof DownloadError) && (await isServerReachable())) return load()
  }
  isWaitingForNetwork.set(true)
  await new Promise<void>((resolve) => {
    const retry = (): void => {
      removeEventListener('online', retry)
      clearTimeout(wait)
      resolve()
    }
    const wait = setTimeout(retry, backoff(retries, MIN_RETRY_MS, MAX_RETRY_MS))
    addEventListener('online', retry)
  })
  return retrying(load, retries + 1)
}

function schedulePrefetch(): void {
  clearTimeout(timer)
  if (isPageReady.get()) timer = setTimeout(() => void drainQueue(), PREFETCH_DELAY_MS)
}

async function drainQueue(): Promise<void> {
  if (navigator.serviceWorker?.controller) return
  const loaders = queue
  queue = []
  for (const load of loaders) await retrying(load).catch((cause: unknown) => console.warn(cause))
}
