/** The service worker globals that we use, which the `dom` types lack. */
export type ExtendableEvent = Event & { waitUntil: (work: Promise<unknown>) => void }
export type FetchEvent = Event & { request: Request; respondWith: (response: Promise<Response>) => void }

export type WorkerScope = {
  location: Location
  clients: { claim: () => Promise<void> }
  skipWaiting: () => Promise<void>
  addEventListener: {
    (kind: 'install' | 'activate', listener: (event: ExtendableEvent) => void): void
    (kind: 'fetch', listener: (event: FetchEvent) => void): void
    (kind: 'message', listener: (event: MessageEvent<unknown>) => void): void
  }
}

/** The message that activates the waiting version. */
export type TakeOver = 'take over'
