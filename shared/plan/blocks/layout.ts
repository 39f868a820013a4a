import { type Align, alignField } from './align.ts'

export const MAX_INDENT = 8
/** The width of one indent level, in full-width characters. */
export const INDENT_EM = 2

export const ORIENTATIONS = ['portrait', 'landscape'] as const
export type Orientation = (typeof ORIENTATIONS)[number]

/**
 * A paragraph's alignment and left indent level. With `page`, a top-level block starts a new page, and the pages up
 * to the next such block have that orientation.
 */
export type Layout = { align?: Align; indent?: number; page?: Orientation }

/** The 落款 style. A left indent does nothing to a short line on the right, so the pair is free to mark it. */
export const SIGNATURE_LAYOUT = { align: 'right', indent: 1 } as const satisfies Layout

export const hasSignatureLayout = ({ align, indent }: Partial<Record<keyof Layout, unknown>>): boolean =>
  align === SIGNATURE_LAYOUT.align && indent === SIGNATURE_LAYOUT.indent

export const parsePage = (value: unknown): Orientation | null =>
  ORIENTATIONS.find((one) => one === value) ?? null

/** An optional `page` property, for spreading. */
export function pageField(value: unknown): Pick<Layout, 'page'> {
  const page = parsePage(value)
  return page === null ? {} : { page }
}

/** The indent level that a stored value names; 0 for anything invalid. */
export const parseIndent = (value: unknown): number =>
  typeof value === 'number' && Number.isInteger(value) && value > 0 && value <= MAX_INDENT ? value : 0

/** An optional `indent` property, for spreading. */
export function indentField(value: unknown): Pick<Layout, 'indent'> {
  const indent = parseIndent(value)
  return indent === 0 ? {} : { indent }
}

/** The valid layout properties of an object, for spreading. */
export const layoutFields = ({
  align,
  indent,
  page,
}: Partial<Record<keyof Layout, unknown>> = {}): Layout => ({
  ...alignField(align),
  ...indentField(indent),
  ...pageField(page),
})
