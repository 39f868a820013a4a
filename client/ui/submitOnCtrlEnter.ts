import type { KeyboardEvent } from 'react'
import { isShortcut } from '../lib/shortcuts.ts'

/** For a form's `onKeyDown`. It presses the submit button, so a disabled one sends nothing. */
export function submitOnCtrlEnter(event: KeyboardEvent<HTMLFormElement>): void {
  if (!isShortcut(event.nativeEvent, 'send')) return
  event.preventDefault()
  event.currentTarget.querySelector<HTMLElement>('[type="submit"]')?.click()
}
