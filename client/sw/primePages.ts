/**
 * Keeps pages in the HTTP cache, to start offline without a service worker. A visit renews only those a week old: with
 * 12 plans in WeChat, a second visit makes 3 requests, and one eight days later 19 (test/browser/badLink.test.ts).
 *
 * An address can still fail until the next visit, though nothing that was written is lost:
 * - after two to three months without a visit, or when something is appended to it;
 * - when the browser drops files: Android's WebView has about 20 MB for all sites;
 * - when the link dropped in the middle of the page itself, on the first visit after an upgrade;
 * - when the link went silent during a renewal, and the tab was closed before the request failed;
 * - in WebKit, when the link dropped between a page's renewal and its frame, or the browser quit a moment after it;
 * - behind WeChat's warning page, because browsers keep a separate cache for links from another site.
 */
import { createObservable } from '../lib/observable.ts'
import { pageRelease } from '../lib/ourServer.ts'
import { isInAppBrowser } from '../lib/saveAsFile.ts'
import { cacheAssets, cachedPageAge, latestRelease, renew } from './httpCache.ts'
import { loadInFrame, needsNavigation } from './loadInFrame.ts'

const ARRIVALS_KEY = 'gongni.1.arrivals'
const ARRIVALS_KEPT = 10
/** A page that is older is renewed on the next visit. */
const PAGE_FRESH_MS = 7 * 86_400_000
/** For pages that are only getting old. The others take their turn on a later visit, or once they are overdue. */
const RENEWALS_PER_VISIT = 8
const OVERDUE_MS = 60 * 86_400_000

/** What WeChat may append to a link. The first is the commonest, and also reaches other browsers. */
const CHAT_QUERIES = ['groupmessage', 'singlemessage'].flatMap((from) => [
  `from=${from}`,
  `from=${from}&isappinstalled=0`,
])

/** Whether the server has another release than this page. */
export const hasNewRelease = createObservable(false)

/** The addresses checked since the page loaded or the release changed. */
let primed = { release: '', addresses: new Set<string>(), renewals: 0 }

/** The addresses by which people came to this browser, exactly as they were, but without a link's secret. */
function arrivals(): string[] {
  const { pathname, search } = new URL(performance.getEntriesByType('navigation')[0]?.name ?? location.href)
  const earlier = localStorage.getItem(ARRIVALS_KEY)?.split(' ') ?? []
  const all = [...new Set([pathname + search, ...earlier])]
    // With two slashes, a path would name another host.
    .filter((address) => /^\/(?!\/)/u.test(address))
    .slice(0, ARRIVALS_KEPT)
  localStorage.setItem(ARRIVALS_KEY, all.join(' '))
  return all
}

const asSentInChat = (link: string): string[] =>
  (isInAppBrowser() ? CHAT_QUERIES : CHAT_QUERIES.slice(0, 1)).map(
    (query) => `${link}${link.includes('?') ? '&' : '?'}${query}`,
  )

/**
 * The HTTP cache keeps a page per address, so each one that should open offline is fetched, unless the cache has it
 * fresh. It revalidates and never cancels, so a failed request keeps the old page. `links` also get what a chat app
 * appends. Rejects if the server goes away.
 */
export async function primePages(links: readonly string[], pages: readonly string[]): Promise<void> {
  const latest = await latestRelease()
  if (latest === null) throw new Error('the server is unreachable')
  if (latest.name !== primed.release) {
    // First, so that no cached page names an asset that is not there.
    await cacheAssets(latest)
    primed = { release: latest.name, addresses: new Set(), renewals: 0 }
  }
  for (const address of [...links, ...pages, ...arrivals(), ...links.flatMap(asSentInChat)]) {
    if (primed.addresses.has(address)) continue
    const age = await cachedPageAge(address, latest)
    if (age > OVERDUE_MS || (age > PAGE_FRESH_MS && primed.renewals < RENEWALS_PER_VISIT)) {
      // The phone may have changed networks since. Another server's answer would replace the good page.
      if ((await latestRelease())?.name !== latest.name) throw new Error('the server has changed')
      await renew(address)
      primed.renewals += 1
    }
    if (needsNavigation()) await loadInFrame(address)
    primed.addresses.add(address)
  }
  hasNewRelease.set(latest.name !== pageRelease())
}
