/** Crockford's base 32, which omits I, L, O and U. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** The first 120 bits of a fingerprint as six groups of four characters, for the minutes. */
export function checkCodeOf(fingerprint: string): string {
  return Array.from({ length: 6 }, (_, group) => {
    const bits = Number.parseInt(fingerprint.slice(group * 5, group * 5 + 5), 16)
    return [15, 10, 5, 0].map((shift) => ALPHABET[(bits >> shift) & 31]).join('')
  }).join('-')
}

const normalize = (code: string): string =>
  code
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replace(/O/gu, '0')
    .replace(/[IL]/gu, '1')

/** Compares a typed code in full, ignoring case, width, separators and look-alike letters. */
export const matchesCode = (fingerprint: string, typed: string): boolean =>
  normalize(typed) === normalize(checkCodeOf(fingerprint))
