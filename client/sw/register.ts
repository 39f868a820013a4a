import { createObservable, type Observable } from '../lib/observable.ts'
import type { TakeOver } from './worker.ts'

/** Whether the app can start offline. Browsers allow service workers only on https and localhost. */
export const offlineStartPossible = (): boolean => isSecureContext && 'serviceWorker' in navigator

const waiting = createObservable<ServiceWorker | null>(null)

/** An installed update that is waiting to be activated. */
export const newVersion: Observable<ServiceWorker | null> = waiting

/** Registers the service worker of a built app; the development server has none. */
export async function registerServiceWorker(): Promise<void> {
  if (!import.meta.env.PROD || !offlineStartPossible()) return
  try {
    const registration = await navigator.serviceWorker.register('/sw.js')
    const publishWaiting = (): void => {
      // Without a controller this is the first install, not an update.
      if (navigator.serviceWorker.controller !== null) waiting.set(registration.waiting)
    }
    publishWaiting()
    registration.addEventListener('updatefound', () => {
      registration.installing?.addEventListener('statechange', publishWaiting)
    })
  } catch (cause) {
    // Only starting offline depends on it.
    console.warn('service worker:', cause)
  }
}

/** Activates the waiting version and reloads the page. Store unsynced work first. */
export function activateNewVersion(): void {
  const worker = waiting.get()
  if (worker === null) return
  navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true })
  worker.postMessage('take over' satisfies TakeOver, [])
}
