import type { Block } from '#shared/plan/blocks/block.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'

/** In Latin letters. A longer paragraph would take over four lines beside the chips. */
const MAX_WIDTH = 170

/** A Chinese character is as wide as two letters. */
export const widthInLetters = (text: string): number => text.replace(/[\u2e80-\uffef]/gu, 'xx').length

/** A paragraph that is typed as a line of a list. It leaves the chips' column free, so that it stays put when they come. */
export const isTypedListLine = ({ kind, text }: Block): boolean =>
  kind === 'paragraph' && listMarker(text) !== '' && widthInLetters(text) <= MAX_WIDTH
