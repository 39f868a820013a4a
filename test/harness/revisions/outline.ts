/** A plan as its author thinks of it: lists of lines under headings. It knows nothing of the reader or the editor. */

/** Words that stay together. Two phrases may have the same text, so a comment is on the object. */
export type Phrase = { text: string; target?: number }
export type Line = Phrase[]
/** `lead` is the lines of text above the list. The last of them is its heading. */
export type List = { kind: 'goals' | 'month' | 'rules'; lead: string[]; month?: number; lines: Line[] }

export const STYLES = ['N、', 'N. ', '（N）', '- '] as const
export type Outline = { style: string; lists: List[] }

export const wordsOf = (line: Line): string => line.map(({ text }) => text).join('')
export const markerOf = (style: string, index: number): string => style.replace('N', `${index + 1}`)

/** The lines of the text, as she would read them. */
export const printed = ({ style, lists }: Outline): string[] =>
  lists.flatMap(({ lead, lines }) => [
    ...lead,
    ...lines.map((line, at) => markerOf(style, at) + wordsOf(line)),
  ])

/** One row for each task, with its month. */
export const tasksOf = ({ lists }: Outline): string[] =>
  lists.flatMap(({ month, lines }) => (month ? lines.map((line) => `${month} ${wordsOf(line)}`) : []))

/** One row for each figure among the goals. */
export const targetsOf = ({ lists }: Outline): number[] =>
  lists.flatMap(({ lines }) => lines.flat().flatMap(({ target }) => target ?? []))

/** A copy that shares its phrases. */
export const copyOf = ({ style, lists }: Outline): Outline => ({
  style,
  lists: lists.map((list) => ({ ...list, lead: [...list.lead], lines: list.lines.map((line) => [...line]) })),
})
