/** Keeps the app in the browser's HTTP cache, which starts it offline where there is no service worker (rule L5). */
import { type Release, RELEASE_PATH } from '#shared/wire/release.ts'
import { askOurServer, isFromOurServer } from '../lib/ourServer.ts'

/** Half of an asset's life in the cache. */
const RENEW_AFTER_MS = 180 * 86_400_000
/** The browser's own limit is minutes. */
const TIMEOUT_MS = 60_000

/** Null while the server cannot be reached. */
export async function latestRelease(): Promise<Release | null> {
  const response = await askOurServer(RELEASE_PATH)
  return response && (response.json() as Promise<Release>).catch(() => null)
}

const isGood = (response: Response): boolean => response.ok && isFromOurServer(response)

const ageOf = (response: Response): number => Date.now() - Date.parse(response.headers.get('date') ?? '')

/**
 * Chromium drops the cache entry of a cancelled request, so the request outlives the page. Reads the body too: the
 * cache keeps only what was read to the end.
 */
async function download(path: string, options: RequestInit): Promise<Response> {
  const response = await fetch(path, { ...options, redirect: 'manual', keepalive: true })
  await response.arrayBuffer()
  return response
}

/** The age of the cached page at this address, without a request. Infinite unless it is ours and of this release. */
export async function cachedPageAge(address: string, { name }: Release): Promise<number> {
  try {
    const page = await fetch(address, { cache: 'only-if-cached', mode: 'same-origin' })
    return isGood(page) && (await page.text()).includes(name) ? ageOf(page) : Infinity
  } catch {
    // Not in the cache.
    return Infinity
  }
}

/**
 * Revalidates the cached response, which stays if the request fails; `reload` would drop it before asking, and a
 * timeout by cancelling. Call it only just after the server has answered, and stop when it rejects.
 */
export async function renew(path: string): Promise<void> {
  if (!isGood(await download(path, { cache: 'no-cache' }))) throw new Error(`the server did not send ${path}`)
}

/** Downloads the assets that the cache lacks. Resolves to true if it held somebody else's answer for one. */
export async function cacheAssets({ assets }: Release): Promise<boolean> {
  let wasForeign = false
  for (const path of assets) {
    const cached = await download(path, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    if (!isGood(cached)) wasForeign = true
    if (!isGood(cached) || ageOf(cached) > RENEW_AFTER_MS) await renew(path)
  }
  return wasForeign
}
