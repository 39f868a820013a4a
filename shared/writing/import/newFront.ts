import { type Block, type Front, NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { withPeriod } from '../period.ts'

/** The front matter that a document is created with. A summary has no period or annex of its own. */
export const newFront = (front: Front, blocks: readonly Block[]): Front =>
  front.summary ? front : { ...withPeriod(front, blocks), ...NEW_ANNEX }
