import type { Span } from '../text/clauses.ts'

/** Words that may name an owner. They are likely to if their shape and their place in the sentence both say so. */
export type Candidate = Span & { isLikely: boolean }

/** Stands for each character of a time, so that a name beside one opens or ends a clause. */
export const TIME_MASK = '§'

/** A name is judged by this much of the text on either side. */
const CONTEXT = 40

export type Context = { before: string; name: string; after: string }

export const contextOf = (text: string, { start, end }: Span): Context => ({
  before: text.slice(Math.max(0, start - CONTEXT), start),
  name: text.slice(start, end),
  after: text.slice(end, end + CONTEXT),
})
