// Apart from schema.ts, so that the relay's workers start without loading zod.

/** Names of the shared types in a plan's Y.Doc. */
export const BODY = 'body'
export const FRONT = 'front'

/**
 * How deep an element may appear in the body, from 1; the relay refuses what is deeper and readers pass it
 * over, because drawing recurses. A list in a list takes two, so this is some thirty of them.
 */
export const NODE_DEPTH = 64
