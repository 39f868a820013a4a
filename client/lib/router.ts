import { navigate as setLocation, useLocationProperty } from 'wouter/use-browser-location'

/** Tells the destination page that its plan was just imported or that the link to it has ended, asks it for all files or a certain one, or hands it a file. */
type NavigationState = 'imported' | 'link-ended' | 'download' | 'adopted' | `file ${string}` | File

/** Opens another page of the app, scrolled to the top. */
export function navigate(to: string, options?: { replace?: boolean; state?: NavigationState }): void {
  setLocation(to, options)
  scrollTo(0, 0)
}

export const cameWith = (state: NavigationState): boolean => (history.state as unknown) === state

export const useCameWith = (state: NavigationState): boolean => useLocationProperty(() => cameWith(state))

export const passedFile = (): File | null => (history.state instanceof File ? history.state : null)

/** Keeps a reload from showing the import notice again. */
export const clearNavigationState = (): void => history.replaceState(null, '')

/** The URL fragment, without a query or a second fragment that a chat app has appended. */
export const useFragment = (): string =>
  useLocationProperty(() => /^#([^?#]*)/u.exec(location.hash)?.[1] ?? '')

/** The id or secret that starts a part of a link. Chat apps append queries, and the words that follow the link. */
export const leadingId = (part: string): string => /^[\w-]{1,22}/u.exec(part)?.[0] ?? ''

/**
 * The secret in a link's fragment, or '' if it was lost. It stays in the address bar until used, so it
 * survives a reload or "open in browser". Navigating with `replace` then removes it from the history.
 */
export const linkSecret = (): string => leadingId(location.hash.slice(1))

export const useLinkSecret = (): string => useLocationProperty(linkSecret)
