/** The place of the chips in the text. `features/chips` says what they are, and loads later. */
import { Decoration } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'

export type BlockChips = {
  /** The same for chips that look and act the same. */
  key: string
  /** For the paragraph, which makes room for them. */
  attributes: Record<string, string>
  draw: () => HTMLElement
}

export type PlanChips = {
  /** Returns the same object while the block's chips are unchanged. */
  ofBlock: (block: Block) => BlockChips | undefined
  /** The subtotal of each month heading, by the first block under it. */
  subtotals: ReadonlyMap<BlockId, string>
}

/**
 * It is the paragraph's first child, and CSS puts it in its place. At the end it would stand where most words are
 * typed, and input methods misbehave beside an element that is not editable.
 */
export const chipWidget = ({ key, draw }: BlockChips): Decoration =>
  Decoration.widget(0, draw, { side: -1, key, ignoreSelection: true, stopEvent: () => true })
