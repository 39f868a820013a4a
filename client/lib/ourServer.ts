import { RELEASE_META, SERVER_HEADER } from '#shared/wire/release.ts'

/** A request that takes longer counts as offline. */
const TIMEOUT_MS = 5_000

/** The release that this page belongs to. Null unless it was built, as on the development server. */
export const pageRelease = (): string | null =>
  globalThis.document?.querySelector<HTMLMetaElement>(`meta[name="${RELEASE_META}"]`)?.content ?? null

/**
 * A built page also opens from the browser's cache on other networks, where a router or a captive portal may answer
 * at the server's address. Whatever that says, it means offline.
 */
export const isFromOurServer = (response: Response): boolean =>
  pageRelease() === null || response.headers.has(SERVER_HEADER)

/** Gets a small file past every cache. Null unless our server sends it. */
export const askOurServer = (path: string): Promise<Response | null> =>
  fetch(path, { cache: 'no-store', redirect: 'error', signal: AbortSignal.timeout(TIMEOUT_MS) }).then(
    (response) => (response.ok && isFromOurServer(response) ? response : null),
    () => null,
  )
