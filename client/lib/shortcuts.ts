/**
 * Every shortcut, for the listeners and for the labels that name keys. `Mod` is Ctrl, or ⌘ on an Apple device.
 * The first keys of a shortcut are its label.
 */
import { isImeKey } from './ime.ts'

type Keys = readonly [string, ...string[]]

const KEYS = {
  comment: ['Mod+Alt+M'],
  nextCard: ['Alt+J'],
  previousCard: ['Alt+K'],
  nextQuestion: ['Alt+Q'],
  send: ['Mod+Enter'],
  find: ['Mod+F', 'Mod+H'],
  toolbar: ['Alt+F10'],
  blockMenu: ['Alt+Enter'],
  lineMenu: ['Alt+Shift+Enter'],
  undo: ['Mod+Z'],
  redo: ['Mod+Shift+Z', 'Mod+Y'],
  moveUp: ['Alt+ArrowUp'],
  moveDown: ['Alt+ArrowDown'],
  // The table's.
  selectAll: ['Mod+A'],
  fillDown: ['Mod+D'],
  clear: ['Delete', 'Backspace', 'Mod+Delete', 'Mod+Backspace'],
  acceptOffer: ['Enter'],
  // The editor's keymaps bind these.
  bold: ['Mod+B'],
  italic: ['Mod+I'],
  underline: ['Mod+U'],
  strike: ['Mod+Shift+S'],
  highlight: ['Mod+Shift+H'],
  superscript: ['Mod+.'],
  subscript: ['Mod+,'],
  orderedList: ['Mod+Shift+7'],
  bulletList: ['Mod+Shift+8'],
  pageBreak: ['Mod+Enter'],
  sectionUp: ['Alt+Shift+ArrowUp'],
  sectionDown: ['Alt+Shift+ArrowDown'],
  raise: ['Shift+Tab'],
  lower: ['Tab'],
} satisfies Record<string, Keys>

export type Shortcut = keyof typeof KEYS

const APPLE_KEYS: Partial<Record<Shortcut, Keys>> = {
  comment: ['Mod+Alt+M', 'Ctrl+Alt+M'],
  // In a field, Option and a letter type a character, such as œ.
  nextCard: ['Ctrl+Alt+J', 'Alt+J'],
  previousCard: ['Ctrl+Alt+K', 'Alt+K'],
  nextQuestion: ['Ctrl+Alt+Q', 'Alt+Q'],
  send: ['Mod+Enter', 'Ctrl+Enter'],
  // ⌘H hides the browser.
  find: ['Mod+F'],
}

const isApple = (): boolean => /Mac|iP/u.test(navigator.platform)

/** Each of a shortcut's key combinations on this device, such as `['Control', 'Alt', 'M']`. */
function chordsOf(name: Shortcut): string[][] {
  const names: Record<string, string> = { Mod: isApple() ? 'Meta' : 'Control', Ctrl: 'Control' }
  const all = (isApple() ? APPLE_KEYS[name] : undefined) ?? KEYS[name]
  return all.map((keys) => keys.split('+').map((part) => names[part] ?? part))
}

/** Whether typing goes into this element. */
const isInField = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.closest('textarea, input:not([type=checkbox], [type=radio]), [contenteditable=true]') !== null

/** A letter of a layout that has no Latin ones, such as ь or ㄩ. µ belongs to no script. */
const OTHER_SCRIPT = /^(?![\p{sc=Latin}\p{sc=Common}])[\p{L}\p{M}]/u

/** The key as a shortcut names it, or null if it is being typed. */
function keyOf({ key, code, ctrlKey, altKey, metaKey, target }: KeyboardEvent): string | null {
  const printed = /^Key([A-Z])$/u.exec(code)?.[1]
  if (isApple() && altKey && !ctrlKey && !metaKey && printed && isInField(target)) return null
  // The layout decides where it has Latin letters, as AZERTY and Dvorak do.
  if (/^[a-z]$/iu.test(key)) return key.toUpperCase()
  if (printed === undefined) return key
  if (OTHER_SCRIPT.test(key)) return printed
  // Windows reports AltGr as Ctrl+Alt, and AltGr+M types µ in German.
  if (ctrlKey && altKey && !isApple()) return null
  // Option turns J into ∆, and a Greek layout has a semicolon on Q.
  return altKey ? printed : key
}

/** The one guard: a key that belongs to an input method, or that types a character, is no shortcut (RULES T6). */
export function isShortcut(event: KeyboardEvent, name: Shortcut): boolean {
  const held = { Control: event.ctrlKey, Meta: event.metaKey, Alt: event.altKey, Shift: event.shiftKey }
  return chordsOf(name).some(
    (chord) =>
      Object.entries(held).every(([modifier, isDown]) => isDown === chord.includes(modifier)) &&
      chord.at(-1) === keyOf(event) &&
      !isImeKey(event),
  )
}

const ARROWS = { ArrowUp: '↑', ArrowDown: '↓' }
const SIGNS: Record<string, string> = { ...ARROWS, Control: 'Ctrl' }
const APPLE_SIGNS: Record<string, string> = { ...ARROWS, Control: '⌃', Alt: '⌥', Shift: '⇧', Meta: '⌘' }

/** As a menu shows it: Ctrl+Shift+Z, or ⌘⇧Z. */
export function keysLabel(name: Shortcut): string {
  const [signs, between] = isApple() ? [APPLE_SIGNS, ''] : [SIGNS, '+']
  return (chordsOf(name)[0] ?? []).map((part) => signs[part] ?? part).join(between)
}

/** For `aria-keyshortcuts`. */
export const ariaKeys = (name: Shortcut): string =>
  chordsOf(name)
    .map((chord) => chord.join('+'))
    .join(' ')
