export const ALIGNMENTS = ['left', 'center', 'right', 'justify'] as const
export type Align = (typeof ALIGNMENTS)[number]

/** The alignment that a stored or pasted value names; null for anything else. */
export const parseAlign = (value: unknown): Align | null =>
  ALIGNMENTS.find((align) => align === value) ?? null

/** An optional `align` property, for spreading. */
export function alignField(value: unknown): { align?: Align } {
  const align = parseAlign(value)
  return align === null ? {} : { align }
}
