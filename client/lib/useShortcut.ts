import { useEffect, useEffectEvent } from 'react'
import { isShortcut, type Shortcut } from './shortcuts.ts'

type Options = {
  /** Otherwise the browser keeps the key. */
  when?: (event: KeyboardEvent) => boolean
  inDialogs?: boolean
}

/** Listens on the whole page, because a text that one cannot edit gets no keys. */
export function useShortcut(
  name: Shortcut,
  run: () => void,
  { when, inDialogs = false }: Options = {},
): void {
  const onKey = useEffectEvent((event: KeyboardEvent): void => {
    if (!isShortcut(event, name) || when?.(event) === false) return
    if (!inDialogs && document.activeElement?.closest('dialog, [role$="dialog"]')) return
    event.preventDefault()
    run()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKey(event)
    addEventListener('keydown', listener)
    return () => removeEventListener('keydown', listener)
  }, [])
}
