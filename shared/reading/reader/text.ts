/** Clauses, patterns and struck words: how the reader looks at any text. */
export { clausesOf, maskQuoted, sentencesIn, type Span, trimTrailing } from './text/clauses.ts'
export { type SourceLine, type MarkedHeadings, splitLines, TABLE, UNFINISHED } from './text/lines.ts'
export { pattern, withFlags, words } from './text/patterns.ts'
export { overlapping } from './text/spanSearch.ts'
export { type LiveBlock, withoutStruck } from './text/struck.ts'
export { toSimplified } from './text/toSimplified.ts'
export { wordStarts } from './text/wordStarts.ts'
