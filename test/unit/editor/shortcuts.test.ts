import { afterEach, expect, test, vi } from 'vitest'
import { ariaKeys, isShortcut, keysLabel, type Shortcut } from '../../../client/lib/shortcuts.ts'

vi.hoisted(() => vi.stubGlobal('addEventListener', () => undefined))
afterEach(() => vi.unstubAllGlobals())

class Field {
  closest(): this {
    return this
  }
}

const [MAC, WINDOWS] = ['MacIntel', 'Win32']

/** `keys` are the modifiers and the key as a US keyboard prints it, and `key` is what the layout makes of them. */
function press(platform: string, keys: string, key: string, more: object = {}): KeyboardEvent {
  vi.stubGlobal('navigator', { platform })
  vi.stubGlobal('Element', Field)
  const parts = keys.split('+')
  const [ctrlKey, metaKey, altKey, shiftKey] = ['Ctrl', 'Cmd', 'Alt', 'Shift'].map((one) =>
    parts.includes(one),
  )
  const code = parts.at(-1)?.replace(/^[A-Z]$/u, 'Key$&')
  const event = { key, code, ctrlKey, metaKey, altKey, shiftKey, target: new Field(), timeStamp: 0, ...more }
  return event as unknown as KeyboardEvent
}

test.each<[string, string, string, string, Shortcut, boolean]>([
  ['US', WINDOWS, 'Ctrl+Alt+M', 'm', 'comment', true],
  ['Zhuyin', WINDOWS, 'Ctrl+Alt+M', 'ㄩ', 'comment', true],
  ['Russian', WINDOWS, 'Ctrl+Alt+M', 'ь', 'comment', true],
  ['Russian', WINDOWS, 'Ctrl+F', 'а', 'find', true],
  ['Russian', WINDOWS, 'Ctrl+Shift+Z', 'Я', 'redo', true],
  ['Russian', WINDOWS, 'Ctrl+Shift+Z', 'Я', 'undo', false],
  ['Greek', WINDOWS, 'Alt+Q', ';', 'nextQuestion', true],
  ['German, AltGr', WINDOWS, 'Ctrl+Alt+M', 'µ', 'comment', false],
  ['German, AltGr', WINDOWS, 'Ctrl+Alt+Q', '@', 'nextQuestion', false],
  ['AZERTY', WINDOWS, 'Ctrl+Alt+Semicolon', 'm', 'comment', true],
  ['AZERTY', WINDOWS, 'Ctrl+W', 'z', 'undo', true],
  ['Dvorak', WINDOWS, 'Ctrl+Z', ';', 'undo', false],
  ['US', WINDOWS, 'Alt+J', 'j', 'nextCard', true],
  ['US', MAC, 'Alt+J', '∆', 'nextCard', false],
  ['US', MAC, 'Alt+K', '˚', 'previousCard', false],
  ['US', MAC, 'Alt+Q', 'œ', 'nextQuestion', false],
  ['US', MAC, 'Ctrl+Alt+J', '∆', 'nextCard', true],
  ['US', MAC, 'Cmd+Alt+M', 'µ', 'comment', true],
  ['Zhuyin', MAC, 'Ctrl+Alt+M', 'ㄩ', 'comment', true],
  ['US', MAC, 'Alt+Enter', 'Enter', 'blockMenu', true],
  ['US', MAC, 'Ctrl+F', 'f', 'find', false],
  ['US', MAC, 'Cmd+H', 'h', 'find', false],
])('in a field, %s on %s: %s gives %s, and is %s: %s', (_layout, platform, keys, key, name, expected) => {
  expect(isShortcut(press(platform, keys, key), name)).toBe(expected)
})

test('outside a field, Option and a letter are a shortcut', () => {
  expect(isShortcut(press(MAC, 'Alt+Q', 'œ', { target: null }), 'nextQuestion')).toBe(true)
})

test.each([{ isComposing: true }, { keyCode: 229 }])(
  '[T6] an input method’s key is no shortcut: %o',
  (more) => {
    expect(isShortcut(press(WINDOWS, 'Alt+Q', 'q', more), 'nextQuestion')).toBe(false)
  },
)

test.each([
  [WINDOWS, ['Ctrl+Shift+Z', 'Alt+↑', 'Alt+J'], 'Alt+J'],
  [MAC, ['⌘⇧Z', '⌥↑', '⌃⌥J'], 'Control+Alt+J Alt+J'],
])('labels name the keys of %s', (platform, labels, aria) => {
  vi.stubGlobal('navigator', { platform })
  expect((['redo', 'moveUp', 'nextCard'] as const).map(keysLabel)).toEqual(labels)
  expect(ariaKeys('nextCard')).toBe(aria)
})
