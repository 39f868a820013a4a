/** Splits a time or a frequency into tokens, skipping nothing but white space. */
import { narrow, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { type PatternPart, withFlags } from '../../text/patterns.ts'
import type { Span } from '../../text/clauses.ts'
import { englishValue } from '../englishNumbers.ts'
import { toSimplified } from '../../text/toSimplified.ts'

/** A longer value is kept as words, which bounds the work on any input. */
export const MAX_TIME_LENGTH = 120

/** `read` takes the match and its groups, and gives null to pass it on to the next rule. */
type Read<T, Context> = (groups: readonly (string | undefined)[], context: Context) => T | null
export type TokenRule<T, Context = null> = { example: string; pattern: RegExp; read: Read<T, Context> }

export const tokenRule = <T, Context = null>(
  example: string,
  wording: PatternPart,
  read: Read<T, Context>,
): TokenRule<T, Context> => ({ example, pattern: withFlags('iy', wording), read })

/** The tokens that a text starts with. At each position the first rule that matches wins. */
export function timeTokensOf<T, Context>(
  written: string,
  rules: readonly TokenRule<T, Context>[],
  context: Context,
): (T & Span)[] {
  const text = toSimplified(narrow(written.slice(0, MAX_TIME_LENGTH)))
  const tokenAt = (start: number): (T & Span) | null => {
    for (const { pattern, read } of rules) {
      pattern.lastIndex = start
      const match = pattern.exec(text)
      const token = match?.[0] ? read(match, context) : null
      if (match && token) return { ...token, start, end: start + match[0].length }
    }
    return null
  }
  const tokens: (T & Span)[] = []
  for (let at = 0; at < text.length;) {
    const token = tokenAt(text.length - text.slice(at).trimStart().length)
    if (token === null) break
    tokens.push(token)
    at = token.end
  }
  return tokens
}

export const hasBalancedBrackets = (text: string): boolean =>
  !/[（()）]/u.test(text.replace(/[（(][^（()）]*[)）]/gu, ''))

/** 12, 十二, 廿三, twelve. */
export const dateNumberOf = (written = ''): number =>
  numeralValue(written.replace('廿', '二十')) || englishValue(written)
