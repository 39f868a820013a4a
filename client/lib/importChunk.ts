/**
 * The build sends every `import()` through here (server/build/fetchFirst.ts). Most browsers remember a module that
 * failed to load until the page is reloaded, so a chunk is imported only once all its files are in the HTTP cache.
 */
import { isFromOurServer } from './ourServer.ts'

/** A file did not arrive, and may on another attempt. */
export class DownloadError extends Error {}

/** The downloads that are running or have succeeded, by path. */
const downloads = new Map<string, Promise<void>>()

async function download(path: string): Promise<void> {
  try {
    const response = await fetch(path)
    // The cache keeps only what was read to the end.
    await response.arrayBuffer()
    const isScript = response.ok && response.headers.get('content-type')?.includes('javascript')
    // After our own 404 the import fails for good: an upgrade has removed the file.
    if (!isScript && !(response.status === 404 && isFromOurServer(response)))
      throw new Error(`unusable response, status ${response.status}`)
  } catch (cause) {
    downloads.delete(path)
    throw new DownloadError(path, { cause })
  }
}

function downloadOnce(path: string): Promise<void> {
  const running = downloads.get(path) ?? download(path)
  downloads.set(path, running)
  return running
}

/** `files` are the chunk and all that it imports statically. */
export async function importChunk<T>(load: () => Promise<T>, files: readonly string[] = []): Promise<T> {
  try {
    await Promise.all(files.map((file) => downloadOnce(`/${file}`)))
    return await load()
  } catch (cause) {
    // client/sw/loader.ts then repairs the cache, or finds the upgrade.
    dispatchEvent(new Event('vite:preloadError'))
    throw cause
  }
}
