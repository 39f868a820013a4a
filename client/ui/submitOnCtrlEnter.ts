import type { KeyboardEvent } from 'react'
import { isImeKey } from '../lib/ime.ts'

/** For a form's `onKeyDown`. It presses the submit button, so a disabled one sends nothing. */
export function submitOnCtrlEnter(event: KeyboardEvent<HTMLFormElement>): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || isImeKey(event.nativeEvent)) return
  event.preventDefault()
  event.currentTarget.querySelector<HTMLElement>('[type="submit"]')?.click()
}
