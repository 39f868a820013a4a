/** A new id, by default of 22 URL-safe characters, 128 random bits (shared/plan/ids.ts). Works on plain http too. */
export function newId(byteCount = 16): string {
  const bytes = crypto.getRandomValues(new Uint8Array(byteCount))
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}
