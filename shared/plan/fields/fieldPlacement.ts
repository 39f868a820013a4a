import type { Block, Front } from '../blocks/block.ts'
import { tailsIn } from './fields.ts'

const hasBracketedField = ({ text }: Block): boolean => tailsIn(text).some(({ isBracketed }) => isBracketed)

/**
 * The setting of a plan that is made on the screen from this text. A text that came with bracketed fields gets none,
 * because its author printed them in the sentences; she is then offered the annex.
 */
export const firstPlacement = ({ fields, summary }: Front, blocks: readonly Block[]): Front['fields'] =>
  fields ?? (summary || blocks.some(hasBracketedField) ? undefined : 'annex')
