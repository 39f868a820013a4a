import type { Fact } from '#shared/text/factWarnings.ts'

export type Doubt = {
  /** Changes with the sentence and with the reports, so that a confirmation covers only what was read. */
  key: string
  sentence: string
  /** The figure that stands with other work, if that is the reason. */
  figure: string | null
  /** The lines of the fact sheet to read it against. */
  reported: string[]
}

/** The pieces of a paragraph join up to it. */
export type Shaded = { text: string; isNew: boolean }

/** Pasted paragraphs, to be read beside their sources. */
export type Review = { doubts: Doubt[]; paragraphs: Shaded[][] }

/** What a text is written from. A summary has the year's reports; a plan has only its own words, and so none. */
export type Sources = {
  /** One line for each fact, to copy with the text. With a section's text, only those about it. */
  sheet: (section?: string) => string[]
  /** Asks an assistant to write the text anew. */
  request: (committee: string, today: string) => string
  /** Every fact that the text may state. */
  known: string
  /** What people said was achieved, such as an honour. */
  claims: string
  /** The names of the work, by which a text that was written anew is recognised. */
  topics: string
  /** What `after` should still tell: work that `before` told, and those of the `lost` facts that matter. */
  leftOut: (before: string, after: string, lost: readonly Fact[]) => Fact[]
  review: (paragraphs: readonly string[], people: readonly string[]) => Review
}
