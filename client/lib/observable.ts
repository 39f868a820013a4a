/** A value that changes, for useSyncExternalStore. `get` returns the same object until it changes. */
export type Observable<T> = { get: () => T; subscribe: (listener: () => void) => () => void }

/** Setting an equal value keeps the old object and does not notify. */
export type WritableObservable<T> = Observable<T> & { set: (value: T) => void }

export function createObservable<T>(
  first: T,
  same: (a: T, b: T) => boolean = Object.is,
): WritableObservable<T> {
  let value = first
  const listeners = new Set<() => void>()
  return {
    get: () => value,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    set: (next) => {
      if (same(value, next)) return
      value = next
      for (const listener of listeners) listener()
    },
  }
}

export const shallowEqual = <T extends object>(a: T | null, b: T | null): boolean =>
  a === b ||
  (a !== null &&
    b !== null &&
    Object.keys({ ...a, ...b }).every((key) => Object.is(a[key as keyof T], b[key as keyof T])))
