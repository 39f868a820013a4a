/**
 * Builds regular expressions from named word lists and named parts. Call these at module level only:
 * the reader runs on every keystroke. Every result has the `u` flag, and the flags of a part are ignored.
 */

/** Regular expression source, a regular expression, or a list of alternatives. */
export type PatternPart = string | RegExp | readonly PatternPart[]

function sourceOf(part: PatternPart): string {
  if (typeof part === 'string') return part
  return part instanceof RegExp ? part.source : part.map(sourceOf).join('|')
}

/** A list of words separated by white space. Words are not escaped, so one can be `新[建增]` or `办(?!公)`. */
export const words = (text: TemplateStringsArray): readonly string[] => text.raw.join('').trim().split(/\s+/u)

/** Matches any of the alternatives. Order matters: at one position, the first that matches wins. */
export const oneOf = (...alternatives: readonly PatternPart[]): RegExp =>
  new RegExp(sourceOf(alternatives), 'u')

/**
 * A regular expression written as a template, with backslashes as in a literal. An interpolated list or
 * regular expression becomes a non-capturing group; a string is inserted as is, so it can go inside `[…]`.
 * Line breaks and the indentation after them are ignored.
 */
export function pattern(text: TemplateStringsArray, ...parts: readonly PatternPart[]): RegExp {
  const raw = text.raw.map((piece) => piece.replaceAll(/\n\s*/gu, ''))
  const groups = parts.map((part) => (typeof part === 'string' ? part : `(?:${sourceOf(part)})`))
  return new RegExp(String.raw({ raw }, ...groups), 'u')
}

/** Matches any of the alternatives, with flags such as `g` or `i` in addition to `u`. */
export const withFlags = (flags: string, ...alternatives: readonly PatternPart[]): RegExp =>
  new RegExp(sourceOf(alternatives), `${flags}u`)
