import type { BlockKind, HeadingLevel } from '#shared/plan/blocks/block.ts'

/** The placeholder line for a real table of an imported document. */
export const TABLE = '\uFFFC'

/** The placeholder for a line that is still being typed. */
export const UNFINISHED = '\uFFF9'

/** The levels of lines that an imported document styles as title or heading, by source line. */
export type MarkedHeadings = ReadonlyMap<number, HeadingLevel>

/** A non-blank line. Concatenating `lead + text` of all lines gives back the source. */
export type SourceLine = {
  /** Everything between the previous line's text and this one's, usually white space. */
  lead: string
  text: string
  /** The index of the line in the source; -1 for one that a repair split off. */
  sourceLine: number
  /** Set when the text is a month that only its position in a table identifies (a bare 3). */
  month?: number
  /** The text is a table cell that holds no task, such as a column name or a remark. */
  isSideCell?: boolean
  /** The text is a table row that shares the month of the row above. */
  sharesMonth?: boolean
  /** Set when the line is already a block of the plan, and only context for typed lines. */
  kind?: BlockKind
  /** The author typed the line after a number or dash that the editor supplied, so lacking one means nothing. */
  isListed?: boolean
  /** The author ended the month above this line. */
  endsMonth?: boolean
}

/** Splits a source into non-blank lines and the white space at its end. */
export function splitLines(source: string): { lines: SourceLine[]; tail: string } {
  const lines: SourceLine[] = []
  let lead = ''
  for (const [sourceLine, line] of source.split(/(?<=\n)/u).entries()) {
    const text = line.trim()
    const start = line.indexOf(text)
    if (text === '') lead += line
    else {
      lines.push({ lead: lead + line.slice(0, start), text, sourceLine })
      lead = line.slice(start + text.length)
    }
  }
  return { lines, tail: lead }
}

/** Joins lines into one, keeping the line breaks in its text. */
export function joinLines(lines: readonly SourceLine[]): SourceLine {
  const [first, ...rest] = lines
  return {
    lead: first?.lead ?? '',
    sourceLine: first?.sourceLine ?? -1,
    text: rest.reduce((text, line) => `${text}${line.lead}${line.text}`, first?.text ?? ''),
  }
}

/** A range of line indexes; `to` is exclusive. */
export type LineRange = { from: number; to: number }

/** Joins the lines of each range into one. The ranges are in order and do not overlap. */
export function joinRanges(lines: readonly SourceLine[], ranges: readonly LineRange[]): SourceLine[] {
  const joined = ranges.flatMap(({ from, to }, index) => [
    ...lines.slice(ranges[index - 1]?.to ?? 0, from),
    joinLines(lines.slice(from, to)),
  ])
  return [...joined, ...lines.slice(ranges.at(-1)?.to ?? 0)]
}
