/** Has the browser ask before the tab closes or reloads, whenever `isAtRisk` holds. Returns the cleanup function. */
export function warnOnLeave(isAtRisk: () => boolean): () => void {
  const warn = (event: Event): void => {
    if (!isAtRisk()) return
    event.preventDefault()
    // Chrome before 119 asks only if this deprecated property is set.
    Reflect.set(event, 'returnValue', 'unsaved')
  }
  globalThis.addEventListener?.('beforeunload', warn)
  return () => globalThis.removeEventListener?.('beforeunload', warn)
}
