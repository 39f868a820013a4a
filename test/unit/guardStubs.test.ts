import { expect, test, vi } from 'vitest'

test.for(['fetch', 'indexedDB', 'WebSocket'])('a file that shares its process cannot stub %s', (name) => {
  expect(() => vi.stubGlobal(name, null)).toThrow(/needs a process of its own/u)
  expect(Reflect.get(globalThis, name)).not.toBeNull()
})
