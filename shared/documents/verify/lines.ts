/** The form in which a frozen plan and a Word file are compared: one string per paragraph or table row. */

/** Control characters, which neither side's text can hold. */
const ROW = '\u0001'
const CELL = '\u0002'
const IN_CELL = '\u0003'
const PICTURE = '\u0004'
const MERGED = '\u0005'

/** White space counts only between Latin letters, digits and their punctuation. */
export const tidy = (text: string): string =>
  text
    .replace(/\s+/gu, ' ')
    .replace(/ (?=[\u2e80-\uffef])|(?<=[\u2e80-\uffef]) /gu, '')
    .trim()

/** Struck, raised and lowered text reads differently, so it is compared too. */
export function styled(text: string, isStruck: boolean, script = ''): string {
  const before = script === '' ? '' : script === 'superscript' ? '^' : '_'
  return isStruck || before ? text.replace(/\S/gu, `${before}$&${isStruck ? '\u0336' : ''}`) : text
}

export const pictureLine = (hash: string): string => `${PICTURE}${hash}${PICTURE}`

export type LineCell = { lines: readonly string[]; columns: number; isBelow: boolean }

/** A row without any text or merged cell shows nothing, and is no line. */
export function rowLines(cells: readonly LineCell[]): string[] {
  const texts = cells.map(
    ({ lines, columns, isBelow }) =>
      (isBelow ? `${MERGED}↑` : '') + lines.join(IN_CELL) + `${CELL}${MERGED}←`.repeat(columns - 1),
  )
  return texts.some(Boolean) ? [ROW + texts.join(CELL)] : []
}

/** A line for people to read. */
export const shownLine = (line: string): string =>
  line
    .replace(new RegExp(`${PICTURE}(\\w{0,6})\\w*${PICTURE}`, 'gu'), '[🖼 $1]')
    .replaceAll(CELL, ' | ')
    .replaceAll(IN_CELL, ' / ')
    .replaceAll(ROW, '')
    .replaceAll(MERGED, '')
