/**
 * An API token's name carries a mark, so that it never passes for a person's (RULES H8). The mark is part of the stored
 * name, because papers, bundles, archives and recovery files hold the name and not the token.
 */

/** Leaves room for the mark within MAX_NAME_LENGTH. */
export const MAX_TOKEN_NAME_LENGTH = 50

/** An unnamed token is called after its id. */
export const programName = (token: string, name?: string): string =>
  name === undefined ? `API ${token.slice(0, 6)}` : `${name} (API)`

export const isProgramName = (name: string): boolean => /^API [\w-]{6}$| \(API\)$/u.test(name)
