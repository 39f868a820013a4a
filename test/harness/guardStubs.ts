import { vi } from 'vitest'

/** Given these, the client's sync layer starts timers that would outlive the file and act on the next one's globals. */
const NEED_OWN_PROCESS: readonly PropertyKey[] = ['fetch', 'indexedDB', 'WebSocket']

const stubGlobal = vi.stubGlobal.bind(vi)

/** Fails a file that shares its process and stubs one of them, however deep in a harness. Other stubs end with their file. */
export function guardStubs(): void {
  vi.stubGlobal = (name, value) => {
    if (NEED_OWN_PROCESS.includes(name))
      throw new Error(
        `Stubbing ${String(name)} needs a process of its own: extend USES_SYNC in vitest.config.ts`,
      )
    return stubGlobal(name, value)
  }
}
