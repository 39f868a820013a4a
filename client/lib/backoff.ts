/** Exponential backoff: `minMs` before retry 0, doubling with each retry up to `maxMs`. */
export const backoff = (retry: number, minMs: number, maxMs = Infinity): number =>
  Math.min(maxMs, minMs * 2 ** retry)
