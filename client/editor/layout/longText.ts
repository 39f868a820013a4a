/** From this block count, only what is in view is laid out (sheet.css, chunks.ts). */
const LONG = 300

export const isLong = (blocks: number): boolean => blocks >= LONG

/** Chunks are only tested in Chromium-based browsers. Others skip single blocks. */
export const isChunked = (blocks: number): boolean =>
  isLong(blocks) && navigator.userAgent.includes('Chrome/') && 'assign' in HTMLSlotElement.prototype
