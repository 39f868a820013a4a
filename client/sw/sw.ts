/**
 * Lets the app start offline (rule L5). It caches only the app's own files; plans are in IndexedDB. An update
 * installs completely, then waits until the user accepts it or all tabs close, so it never takes over a page with
 * unsynced work.
 */
import { CACHE_PREFIX, cachesToDrop, routeOf } from './rules.ts'
import type { TakeOver, WorkerScope } from './worker.ts'

/** Filled in by the build (server/build/precache.ts): this release's name and its files. */
declare const RELEASE: string
declare const FILES: readonly string[]

const scope = globalThis as unknown as WorkerScope
const cacheName = CACHE_PREFIX + RELEASE
const SHELL = '/index.html'
const guideAt = (url: string): string => `${new URL(url).pathname.replace(/\/$/, '')}/index.html`
/** Limit for fetching the page when it is missing from the cache. */
const TIMEOUT_MS = 3_000

scope.addEventListener('install', (event) => {
  event.waitUntil(
    caches
      .open(cacheName)
      .then((cache) =>
        cache.addAll(
          FILES.map((file) => new Request(file, { cache: file.endsWith('.html') ? 'reload' : 'default' })),
        ),
      ),
  )
})

scope.addEventListener('activate', (event) => {
  const dropOld = caches
    .keys()
    .then((names) => Promise.all(cachesToDrop(names, cacheName).map((name) => caches.delete(name))))
  // On first install, also control the page that registered the worker.
  event.waitUntil(dropOld.then(() => scope.clients.claim()))
})

scope.addEventListener('message', ({ data }) => {
  if (data === ('take over' satisfies TakeOver)) void scope.skipWaiting()
})

scope.addEventListener('fetch', (event) => {
  const route = routeOf(event.request, scope.location.origin)
  if (route === 'asset') event.respondWith(asset(event.request))
  if (route === 'shell') event.respondWith(page(SHELL, event.request))
  if (route === 'guide') event.respondWith(page(guideAt(event.request.url), event.request))
})

async function asset(request: Request): Promise<Response> {
  const cached = await caches.match(request)
  if (cached !== undefined) return cached
  const response = await fetch(request)
  if (response.ok) {
    const cache = await caches.open(cacheName)
    await cache.put(request, response.clone())
  }
  return response
}

/** Serves this release's cached page, so that page and assets match and a slow network causes no delay. */
async function page(file: string, request: Request): Promise<Response> {
  const cached = await (await caches.open(cacheName)).match(file)
  if (cached !== undefined) return cached
  return fetch(request, { signal: AbortSignal.timeout(TIMEOUT_MS) })
}
