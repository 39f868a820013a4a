/** Small values in localStorage, which may be full or blocked. The app works without each of them. */

/** Null if nothing is stored, or it cannot be read. */
export function readStoredJson(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(key) ?? 'null')
  } catch (cause) {
    console.warn('cannot read from localStorage:', cause)
    return null
  }
}

/** Null removes the value. */
export function writeStoredJson(key: string, value: unknown): void {
  try {
    if (value === null) localStorage.removeItem(key)
    else localStorage.setItem(key, JSON.stringify(value))
  } catch (cause) {
    console.warn('cannot write to localStorage:', cause)
  }
}
