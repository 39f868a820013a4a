import { createObservable, type Observable } from '../lib/observable.ts'

const KEY = 'gongni.1.silentSince'

function stored(): number | null {
  try {
    return Number(localStorage.getItem(KEY)) || null
  } catch {
    // Storage is blocked.
    return null
  }
}

const since = createObservable(stored())

/** The time of the first request that got no answer since the last one that did, also on an earlier visit. */
export const silentSince: Observable<number | null> = since

export function noteAnswer(hasAnswered: boolean): void {
  if (hasAnswered === (since.get() === null)) return
  since.set(hasAnswered ? null : Date.now())
  try {
    localStorage.setItem(KEY, String(since.get() ?? ''))
  } catch {
    // It is then known for this visit only.
  }
}
