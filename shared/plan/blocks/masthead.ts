/** The red head (发文机关标志) and the document number (发文字号) above a plan's title. */
export type Masthead = { letterhead?: string | undefined; documentNumber?: string | undefined }

export const MASTHEAD_FIELDS = ['letterhead', 'documentNumber'] as const
export const MAX_LETTERHEAD_LENGTH = 60

/** Each field from the first source that has it. Empty ones are absent. */
export function mastheadOf(...sources: readonly Partial<Record<keyof Masthead, unknown>>[]): Masthead {
  const masthead: Masthead = {}
  for (const source of sources)
    for (const field of MASTHEAD_FIELDS) {
      const value = source[field]
      const text = typeof value === 'string' ? value.trim().slice(0, MAX_LETTERHEAD_LENGTH) : ''
      if (text !== '') masthead[field] ??= text.toWellFormed()
    }
  return masthead
}
