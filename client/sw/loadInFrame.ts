import { RELEASE_META } from '#shared/wire/release.ts'

/** The browser's own limit is minutes. */
const TIMEOUT_MS = 60_000

/** WebKit navigates to a cached page only if a navigation stored it, and not if `fetch` did. */
export const needsNavigation = (): boolean => navigator.vendor.startsWith('Apple')

/**
 * Navigates a hidden frame to an address, without running its scripts. That makes no request if a navigation has already
 * stored the page. Rejects unless the frame gets the app's page.
 */
export async function loadInFrame(address: string): Promise<void> {
  const frame = Object.assign(document.createElement('iframe'), { hidden: true, src: address })
  frame.sandbox.add('allow-same-origin')
  await new Promise((resolve) => {
    frame.addEventListener('load', resolve)
    // A frame that fails to load may send no event.
    setTimeout(resolve, TIMEOUT_MS)
    document.body.append(frame)
  })
  const isLoaded = Boolean(frame.contentDocument?.querySelector(`meta[name="${RELEASE_META}"]`))
  frame.remove()
  if (!isLoaded) throw new Error(`the server did not send ${address}`)
}
