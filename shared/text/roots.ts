// Apart from schema.ts, so that the relay's workers start without loading zod.

/** Names of the shared types in a plan's Y.Doc. */
export const BODY = 'body'
export const FRONT = 'front'

/** Starts the keys of `front` that hold comments' positions (anchorPositions.ts), and includes their format's version. */
export const POSITIONS_PREFIX = 'anchor.1.'
export const isPositionsKey = (key: string): boolean => key.startsWith(POSITIONS_PREFIX)

/** Whether a block's attribute holds a correction (shared/plan/decisions/correction.ts). */
export const isFixAttribute = (name: string): boolean => name.startsWith('fix')

/**
 * How deep an element may appear in the body, from 1; the relay refuses what is deeper and readers pass it
 * over, because drawing recurses. A list in a list takes two, so this is some thirty of them.
 */
export const NODE_DEPTH = 64
