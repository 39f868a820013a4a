import { useState } from 'react'

/** Awaits a request, then refetches the lists that it may have changed. Rejects if the request does. */
export type RunAndRefetch = <T>(request: Promise<T>) => Promise<T>

type List = { error: unknown; mutate: () => Promise<unknown> }

/** `error` is the one last passed to `onError`, or that of a list. */
export function useChange(...lists: List[]): {
  change: RunAndRefetch
  error: unknown
  onError: (error: unknown) => void
} {
  const [error, onError] = useState<unknown>(null)
  const change: RunAndRefetch = (request) => {
    onError(null)
    return request.finally(() => {
      for (const list of lists) void list.mutate()
    })
  }
  return { change, error: error ?? lists.find((list) => list.error !== undefined)?.error, onError }
}
