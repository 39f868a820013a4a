export type StorageFault = 'slow open' | 'failed open' | 'aborted writes' | 'no IndexedDB'

declare global {
  /** `breakStorage` adds this to the page. */
  var storageFault: { hasWaited: boolean; repair: () => void }
}

/**
 * Makes the store of a plan's text fail until the page is left or the fault is repaired. The delays, errors and aborts
 * are the browser's own. Runs in the page.
 */
export function breakStorage(fault: StorageFault): void {
  const SLOW_MS = 7_000
  let isBroken = true
  globalThis.storageFault = { hasWaited: false, repair: () => void (isBroken = false) }
  const strikes = (name: string): boolean => isBroken && name.endsWith('.text')
  const open = indexedDB.open.bind(indexedDB)

  /** Starts an upgrade and aborts it, which fails the request. */
  function failingOpen(name: string): IDBOpenDBRequest {
    const request = open(name, Number.MAX_SAFE_INTEGER)
    request.addEventListener('upgradeneeded', (event) => {
      event.stopImmediatePropagation()
      request.transaction?.abort()
    })
    return request
  }

  /** Later requests wait behind an upgrade, which waits for an open connection. */
  function blockOnce(name: string): void {
    isBroken = false
    const holder = open(name)
    const release = (): void => {
      holder.result.close()
      storageFault.hasWaited = true
    }
    holder.addEventListener('success', () => setTimeout(release, SLOW_MS))
    failingOpen(name).addEventListener('error', (event) => event.preventDefault())
  }

  function abortAfter(method: 'add' | 'put'): void {
    IDBObjectStore.prototype[method] = new Proxy(Reflect.get(IDBObjectStore.prototype, method), {
      apply(write, store: IDBObjectStore, args) {
        const request: IDBRequest = Reflect.apply(write, store, args)
        if (strikes(store.transaction.db.name)) store.transaction.abort()
        return request
      },
    })
  }

  if (fault === 'no IndexedDB') Reflect.deleteProperty(globalThis, 'indexedDB')
  else if (fault === 'aborted writes') for (const method of ['add', 'put'] as const) abortAfter(method)
  else
    IDBFactory.prototype.open = (name, version) => {
      if (!strikes(name)) return open(name, version)
      if (fault === 'failed open') return failingOpen(name)
      blockOnce(name)
      return open(name, version)
    }
}
