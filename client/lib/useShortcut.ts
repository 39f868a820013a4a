import { isShortcut, type Shortcut } from './shortcuts.ts'
import { useListener } from './useListener.ts'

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
  useListener(['keydown'], (event) => {
    if (!isShortcut(event, name) || when?.(event) === false) return
    if (!inDialogs && document.activeElement?.closest('dialog, [role$="dialog"]')) return
    event.preventDefault()
    run()
  })
}
