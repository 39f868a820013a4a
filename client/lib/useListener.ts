import { useEffect, useEffectEvent } from 'react'

type EventOf<Name> = Name extends keyof WindowEventMap ? WindowEventMap[Name] : Event

/** Listens on the window while the component is mounted. */
export function useListener<Name extends string>(
  names: readonly Name[],
  listener: (event: EventOf<Name>) => void,
  { capture = false } = {},
): void {
  const onEvent = useEffectEvent((event: Event) => listener(event as EventOf<Name>))
  const key = names.join()
  useEffect(() => {
    const stop = new AbortController()
    for (const name of key.split(','))
      addEventListener(name, (event) => onEvent(event), { capture, signal: stop.signal })
    return () => stop.abort()
  }, [key, capture])
}
