import type { Observable } from './observable.ts'

/** Checks `condition` whenever a source changes. Resolves to true once it holds, or to false on timeout. */
export function waitUntil(
  sources: readonly Observable<unknown>[],
  condition: () => boolean,
  timeoutMs: number,
): Promise<boolean> {
  return new Promise((resolve) => {
    const finish = (result: boolean): void => {
      clearTimeout(timer)
      for (const stop of stops) stop()
      resolve(result)
    }
    const check = (): void => {
      if (condition()) finish(true)
    }
    const timer = setTimeout(() => finish(false), timeoutMs)
    const stops = sources.map((source) => source.subscribe(check))
    check()
  })
}
