import { newVersion, offlineStartPossible, activateNewVersion } from './register.ts'

async function installUpdate(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration()
  await registration?.update()
  const worker = registration?.installing
  if (!worker) return
  await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }))
  // Let register.ts handle the same event first.
  await new Promise((resolve) => setTimeout(resolve))
}

/** Reloads into the server's version. A plain reload would get the old one from the service worker's cache. */
export async function reloadLatest(): Promise<void> {
  if (offlineStartPossible())
    await installUpdate().catch((cause: unknown) => console.warn('service worker:', cause))
  if (newVersion.get() === null) location.reload()
  else activateNewVersion()
}
