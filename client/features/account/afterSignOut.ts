import { deviceUsers } from '../../sync/storage/deviceIndex.ts'

const CHANNEL = 'gongni.signed-out'

/** Clears what the server has of those who signed out. A failure is made up for at the next visit. */
export async function clearStores(): Promise<void> {
  try {
    if ((await deviceUsers()).every(({ savedIn }) => savedIn === undefined)) return
    await (await import('../../sync/holdings/forgetSignedOut.ts')).forgetSignedOut()
  } catch (cause) {
    console.warn('clearing after a sign-out:', cause)
  }
}

/** Other tabs close their plans, which they would otherwise go on showing and storing. */
export function announceSignOut(): void {
  const tabs = new BroadcastChannel(CHANNEL)
  const broadcast = tabs.postMessage.bind(tabs)
  broadcast(null)
  tabs.close()
}

/** Returns a function that stops listening. */
export function onSignOut(listener: () => void): () => void {
  const tabs = new BroadcastChannel(CHANNEL)
  tabs.addEventListener('message', listener)
  return () => tabs.close()
}
