import type { Block, Front } from './block.ts'
import { tailsIn } from './fields.ts'

const hasBracketedField = ({ text }: Block): boolean => tailsIn(text).some(({ isBracketed }) => isBracketed)

/**
 * The setting of a plan that is made on the screen from this text. A text that came with bracketed fields keeps them
 * in its sentences, where its author printed them.
 */
export const firstPlacement = ({ fields, summary }: Front, blocks: readonly Block[]): Front['fields'] =>
  fields ?? (summary ? undefined : blocks.some(hasBracketedField) ? 'inline' : 'annex')
