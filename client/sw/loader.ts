/**
 * Inlined in the page (server/build/loader.ts), so that it runs whichever files are gone. The page may be an old one
 * from the HTTP cache: this reloads it after an upgrade, and repairs it when an asset fails to load.
 */
import type { Release } from '#shared/wire/release.ts'
import { pageRelease } from '../lib/ourServer.ts'
import { cacheAssets, latestRelease } from './httpCache.ts'

const RETRY_MS = 3_000
/** A reload that did not help is not repeated sooner. */
const RELOAD_PAUSE_MS = 60_000

let isTouched = false
/** The entry script or the stylesheet failed, which only a reload loads again. */
let isBroken = false
let isRepairing = false

const hasStarted = (): boolean => document.querySelector('#root')?.hasChildNodes() === true

/** Does nothing once the user has touched the running app, which then offers the new version itself. */
function reload(reason: string): void {
  const key = `gongni.reloaded.${reason}`
  if ((isTouched && hasStarted()) || Date.now() - Number(sessionStorage.getItem(key)) < RELOAD_PAUSE_MS)
    return
  sessionStorage.setItem(key, String(Date.now()))
  location.reload()
}

/** The assets come first: the reload replaces the cached page, which must not name one that the cache lacks. */
async function upgrade(latest: Release): Promise<void> {
  await cacheAssets(latest)
  reload(latest.name)
}

async function reloadIfOutdated(): Promise<void> {
  const latest = await latestRelease()
  if (latest !== null && latest.name !== pageRelease()) await upgrade(latest)
}

/** False while the server cannot be reached. */
async function tryRepair(): Promise<boolean> {
  const latest = await latestRelease()
  if (latest === null) return false
  if (latest.name !== pageRelease()) await upgrade(latest)
  else if ((await cacheAssets(latest)) || isBroken) reload('repair')
  return true
}

async function repair(): Promise<void> {
  if (isRepairing) return
  isRepairing = true
  const isDone = await tryRepair().catch(() => false)
  isRepairing = false
  if (!isBroken) return
  if (!hasStarted()) document.querySelector('#incomplete')?.removeAttribute('hidden')
  if (!isDone) setTimeout(() => void repair(), RETRY_MS)
}

function onError({ target }: Event): void {
  if (!(target instanceof Element) || !target.matches('script[type="module"], link[rel="stylesheet"]')) return
  isBroken = true
  void repair()
}

// A service worker keeps its own release whole, and updates it.
if (!navigator.serviceWorker?.controller) {
  for (const type of ['pointerdown', 'keydown', 'input'])
    addEventListener(type, () => void (isTouched = true), true)
  addEventListener('error', onError, true)
  addEventListener('vite:preloadError', () => void repair())
  reloadIfOutdated().catch((cause: unknown) => console.warn('loader:', cause))
}
