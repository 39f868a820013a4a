import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'

/** NFC, single spaces, no control or invisible characters. */
const normalize = (name: string): string =>
  name
    .replace(/\s+/gu, ' ')
    .replace(/[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Default_Ignorable_Code_Point}]/gu, '')
    .normalize('NFC')
    .replace(/ +/g, ' ')
    .trim()

/** The normalized name. Null if empty or too long. */
export function cleanName(name: string): string | null {
  const clean = normalize(name)
  return clean.length === 0 || clean.length > MAX_NAME_LENGTH ? null : clean
}

/** Compares normalized names, ignoring case and full-width forms. */
export const isSameName = (one: string, other: string): boolean =>
  one.normalize('NFKC').toLowerCase() === other.normalize('NFKC').toLowerCase()

const lettersOf = (name: string): string => name.replace(/[\s\p{P}]/gu, '')

/** The person with this name, or else with one that differs only in spaces or punctuation, as 王 芳 and 王芳 do. */
export const findByName = <Person extends { name: string }>(
  people: readonly Person[],
  name: string,
): Person | undefined =>
  people.find((person) => isSameName(person.name, name)) ??
  people.find((person) => isSameName(lettersOf(person.name), lettersOf(name)))

/** The normalized name. Throws ApiError if it is unusable. */
export function requireName(name: string, field = 'name', max = MAX_NAME_LENGTH): string {
  const clean = normalize(name)
  if (clean.length === 0) throw malformed(field, 'Expected a name with a visible character')
  if (clean.length > max)
    throw new ApiError('malformed', {
      limit: { field, max, unit: 'characters' },
      invalid: {
        in: 'body',
        field,
        reason: `Expected at most ${max} characters once normalized`,
      },
    })
  return clean
}
