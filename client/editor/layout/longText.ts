/** From this block count, only what is in view is laid out (sheet.css, chunks.ts). */
const LONG = 300

export const isLong = (blocks: number): boolean => blocks >= LONG
