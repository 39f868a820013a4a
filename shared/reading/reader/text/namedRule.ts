/** One condition in an ordered list. A test checks that each rule is the first to match its example. */
export type NamedRule<Input> = { name: string; example: Input; matches: (input: Input) => boolean }

export const matchesAny = <Input>(rules: readonly NamedRule<Input>[], input: Input): boolean =>
  rules.some((rule) => rule.matches(input))

/** A rule that is one regular expression, so that a list of them can also be combined into one. */
export type PatternRule = NamedRule<string> & { pattern: RegExp }

export const patternRule = (name: string, example: string, pattern: RegExp): PatternRule => ({
  name,
  example,
  pattern,
  matches: (text) => pattern.test(text),
})

/** Evidence that decides nothing alone. A negative weight counts against. */
export type Sign<Input> = readonly [weight: number, name: string, matches: (input: Input) => boolean]

export const scoreOf = <Input>(signs: readonly Sign<Input>[], input: Input): number =>
  signs.reduce((score, [weight, , matches]) => (matches(input) ? score + weight : score), 0)
