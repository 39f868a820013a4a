import type { BlockId } from '#shared/plan/ids.ts'

/** The kinds of proofreading findings by family, in the order in which they are shown. */
export const FAMILIES = {
  clutter: ['clutter'],
  placeholders: ['placeholder'],
  figures: ['total', 'no-such-day', 'weekday', 'numbering'],
  wording: ['wrong-word', 'doubled', 'unpaired', 'split-sentence', 'repeated-sentence'],
  outdated: ['past-congress', 'past-five-year-plan', 'repealed-law', 'misnamed-law'],
  forms: [
    'document-number',
    'range-unit',
    'range-dash',
    'date-form',
    'number-form',
    'ellipsis',
    'list-comma',
    'quote-form',
    'half-width',
  ],
} as const
export type Family = keyof typeof FAMILIES
export type ProofKind = (typeof FAMILIES)[Family][number]

/** Words in a block's text. `replacement` is absent where only the author knows what is right. */
export type ProofPlace = { block: BlockId; start: number; text: string; replacement?: string }

/** A fault, with every place where it occurs. The sentences are in words.ts. */
export type ProofFinding = {
  kind: ProofKind
  /** Of the first place. */
  block: BlockId
  /** The first place with the words around it: an exact substring of its block. */
  quote: string
  quoteStart: number
  places: readonly [ProofPlace, ...ProofPlace[]]
  /** What the message names besides the words themselves, such as a sum. */
  detail: string
  /** Identifies the fault across edits elsewhere, so that it stays ignored. */
  key: string
}

export type Proofreading = Record<'open' | 'ignored', readonly ProofFinding[]>
