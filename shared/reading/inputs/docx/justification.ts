import type { Align } from '#shared/plan/blocks/align.ts'

const VALUES = new Map<string | undefined, Align>([
  ['left', 'left'],
  ['start', 'left'],
  ['center', 'center'],
  ['right', 'right'],
  ['end', 'right'],
  ['both', 'justify'],
  ['distribute', 'justify'],
])

/** The alignment that a `w:jc` value names. */
export const parseJustification = (value: string | undefined): Align | null => VALUES.get(value) ?? null
