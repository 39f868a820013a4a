let isPlanned = false

/** Leaves for a page that will lead back to this device's unsynced work. */
export function leaveAsPlanned(url: string): void {
  isPlanned = true
  // Back may bring this page out of the browser's cache.
  addEventListener('pageshow', () => (isPlanned = false), { once: true })
  location.assign(url)
}

/** Has the browser ask before the tab closes or reloads, whenever `isAtRisk` holds. Returns the cleanup function. */
export function warnOnLeave(isAtRisk: (isPlanned: boolean) => boolean): () => void {
  const warn = (event: Event): void => {
    if (!isAtRisk(isPlanned)) return
    event.preventDefault()
    // Chrome before 119 asks only if this deprecated property is set.
    Reflect.set(event, 'returnValue', 'unsaved')
  }
  globalThis.addEventListener?.('beforeunload', warn)
  return () => globalThis.removeEventListener?.('beforeunload', warn)
}
