import { useCallback, useEffect, useState } from 'react'

/** A request to start 逐条确认. It is pending until the check panel has loaded and calls `done`. */
export type WalkRequest = { isPending: boolean; request: () => void; done: () => void }

/** Alt+Q makes the request from anywhere on the screen. */
export function useWalkRequest(isEnabled: boolean, showCheck: () => void): WalkRequest {
  const [isPending, setPending] = useState(false)
  const done = useCallback(() => setPending(false), [])
  const request = useCallback(() => {
    setPending(true)
    showCheck()
  }, [showCheck])
  useEffect(() => {
    if (!isEnabled) return undefined
    const onKey = (event: KeyboardEvent): void => {
      if (!event.altKey || event.code !== 'KeyQ') return
      event.preventDefault()
      request()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [isEnabled, request])
  return { isPending, request, done }
}
