/** English where no region is known. */
export const DEFAULT_LOCALE = 'en-GB'

/** The first English tag with a region among a browser's languages, such as en-US. */
export function englishLocale(preferred: readonly string[]): string {
  const region = preferred.map((tag) => /^\s*en-([a-z]{2})(?![a-z])/iu.exec(tag)?.[1]).find(Boolean)
  return region === undefined ? DEFAULT_LOCALE : `en-${region.toUpperCase()}`
}
