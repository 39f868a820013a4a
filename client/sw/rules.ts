/**
 * The service worker's routing. Pure, so that it can be tested without a browser.
 *
 *   shell   a page of the app: cache first
 *   guide   the user guide's pages: cache first; its images are not cached
 *   asset   a content-hashed file: cache first, and cached when fetched
 *   pass    everything else, including /api, /sync and /public: not intercepted
 */
export type CacheStrategy = 'shell' | 'guide' | 'asset' | 'pass'

export type RequestFacts = { method: string; url: string; mode: string }

export function routeOf({ method, url, mode }: RequestFacts, origin: string): CacheStrategy {
  const { origin: from, pathname } = new URL(url)
  if (method !== 'GET' || from !== origin) return 'pass'
  if (/^\/guide(\/en)?\/?$/.test(pathname)) return 'guide'
  if (/^\/(api|sync|public|guide)(\/|$)/.test(pathname)) return 'pass'
  if (pathname.startsWith('/assets/')) return 'asset'
  return mode === 'navigate' ? 'shell' : 'pass'
}

/** This many builds stay cached, so that a tab left open across an update still finds its chunks. */
export const RELEASES_KEPT = 5

export const CACHE_PREFIX = 'gongni.app.'

/** This app's caches beyond the newest RELEASES_KEPT. `names` is oldest first, as from `caches.keys()`. */
export const cachesToDrop = (names: readonly string[], current: string): string[] => {
  const others = names.filter((name) => name.startsWith(CACHE_PREFIX) && name !== current)
  return others.slice(0, Math.max(0, others.length - (RELEASES_KEPT - 1)))
}
