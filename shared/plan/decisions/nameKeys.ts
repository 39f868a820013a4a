/** Names in the keys of verdicts. Apart from verdicts.ts, so that the relay's workers start without loading zod. */
import type { Verdicts } from './verdicts.ts'

/** The Dev of Dev Patel; any other name whole. */
export const givenName = (name: string): string => /^\p{Lu}\p{Ll}{2,}(?= \p{Lu}\S+$)/u.exec(name)?.[0] ?? name

/** A name in the characters that a key can have. */
export const encodeName = (name: string): string =>
  Array.from({ length: name.length }, (_, at) => name.charCodeAt(at).toString(36)).join('_')

export const decodeName = (code: string): string =>
  code
    .split('_')
    .map((unit) => String.fromCharCode(parseInt(unit, 36)))
    .join('')

const NAME = 'name '

/** A verdict that these words are a name. A sentence that still has a former owner is found by it. */
export const nameKey = (name: string): string => NAME + encodeName(name)

export const namesOf = (verdicts: Verdicts = {}): string[] =>
  Object.keys(verdicts)
    .filter((key) => key.startsWith(NAME))
    .map((key) => decodeName(key.slice(NAME.length)))
