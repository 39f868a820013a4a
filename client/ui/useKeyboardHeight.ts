import { useSyncExternalStore } from 'react'

function subscribe(listener: () => void): () => void {
  const stop = new AbortController()
  for (const type of ['resize', 'scroll'])
    visualViewport?.addEventListener(type, listener, { signal: stop.signal })
  return () => stop.abort()
}

/** A pinch shrinks the visual viewport as a keyboard does, so its scale is taken out. */
const visibleHeight = (): number =>
  visualViewport === null ? innerHeight : Math.round(visualViewport.height * visualViewport.scale)

function keyboardHeight(): number {
  if (visualViewport === null) return 0
  // The browser may have scrolled the page's bottom towards the keyboard's edge.
  const hidden = innerHeight - visualViewport.height - visualViewport.offsetTop
  return Math.max(0, Math.min(hidden, innerHeight - visibleHeight()))
}

/** The height that the on-screen keyboard leaves of the page, in pixels. */
export const useVisibleHeight = (): number => useSyncExternalStore(subscribe, visibleHeight)

/** How much of the bottom of the page the on-screen keyboard covers, in pixels. */
export const useKeyboardHeight = (): number => useSyncExternalStore(subscribe, keyboardHeight)
