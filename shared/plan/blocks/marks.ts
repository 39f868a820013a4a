import { isSameReadAs, type ReadAs } from './readAs.ts'

/** The inline formats that the editor supports. */
export type MarkType =
  | { name: 'bold' | 'italic' | 'underline' | 'strike' | 'highlight' | 'superscript' | 'subscript' | 'red' }
  | { name: 'link'; href: string }
  | ({ name: 'readAs' } & ReadAs)

/** A format on the UTF-16 range [from, to). */
export type Mark = MarkType & { from: number; to: number }

export type MarkedText = { words: string; marks: readonly Mark[] }

/** Offsets marks. */
export const shifted = (marks: readonly Mark[], by: number): Mark[] =>
  by === 0 ? [...marks] : marks.map((mark) => ({ ...mark, from: mark.from + by, to: mark.to + by }))

/** Slices text and its marks to [from, to). */
export function cut({ words, marks }: MarkedText, from: number, to: number): MarkedText {
  const own = marks
    .map((mark) => ({ ...mark, from: Math.max(mark.from, from), to: Math.min(mark.to, to) }))
    .filter((mark) => mark.from < mark.to)
  return { words: words.slice(from, to), marks: shifted(own, -from) }
}

export function trimMarkedText(all: MarkedText): MarkedText {
  const start = all.words.length - all.words.trimStart().length
  return cut(all, start, Math.max(start, all.words.trimEnd().length))
}

export function joinMarkedText(parts: readonly MarkedText[], between: string): MarkedText {
  const marks: Mark[] = []
  let words = ''
  for (const [index, part] of parts.entries()) {
    if (index > 0) words += between
    marks.push(...shifted(part.marks, words.length))
    words += part.words
  }
  return { words, marks }
}

export function splitMarkedLines({ words, marks }: MarkedText): MarkedText[] {
  const lines = words.split('\n')
  if (marks.length === 0) return lines.map((line) => ({ words: line, marks: [] }))
  const looks = markTypesPerUnit(words.length, marks)
  let from = 0
  return lines.map((line) => {
    const own = marksOf(looks, from, from + line.length)
    from += line.length + 1
    return { words: line, marks: own }
  })
}

const isSame = (a: MarkType, b: MarkType): boolean =>
  a.name === b.name &&
  (a.name !== 'link' || (b.name === 'link' && a.href === b.href)) &&
  (a.name !== 'readAs' || (b.name === 'readAs' && isSameReadAs(a, b)))

export const sameMarkTypes = (a: readonly MarkType[], b: readonly MarkType[]): boolean =>
  a === b || (a.length === b.length && a.every((look) => b.some((other) => isSame(look, other))))

export const NO_MARK_TYPES: readonly MarkType[] = []

/** The marks on each UTF-16 unit. Consecutive units with the same marks share an array. */
export function markTypesPerUnit(length: number, marks: readonly Mark[]): (readonly MarkType[])[] {
  const sorted = marks.toSorted((a, b) => a.from - b.from)
  const looks: (readonly MarkType[])[] = []
  let open: Mark[] = []
  let now = NO_MARK_TYPES
  let next = 0
  for (let at = 0; at < length; at++) {
    if ((sorted[next]?.from ?? Infinity) <= at || open.some(({ to }) => to <= at)) {
      // Copy, because earlier units share the old array.
      open = open.filter(({ to }) => to > at)
      for (; (sorted[next]?.from ?? Infinity) <= at; next++)
        open.push(...sorted.slice(next, next + 1).filter(({ to }) => to > at))
      now = open.length === 0 ? NO_MARK_TYPES : open
    }
    looks.push(now)
  }
  return looks
}

/** Converts per-unit marks in [from, to) to ranges relative to `from`. */
export function marksOf(looks: readonly (readonly MarkType[])[], from = 0, to = looks.length): Mark[] {
  const marks: Mark[] = []
  let open: Mark[] = []
  let last = NO_MARK_TYPES
  for (let at = from; at < to; at++) {
    const now = looks[at] ?? NO_MARK_TYPES
    if (now !== last) {
      const stay = open.filter((mark) => now.some((look) => isSame(look, mark)))
      const begin = now
        .filter((look) => !stay.some((mark) => isSame(look, mark)))
        .map((look): Mark => ({ ...look, from: at - from, to: at - from }))
      marks.push(...begin)
      open = [...stay, ...begin]
      last = now
    }
    for (const mark of open) mark.to = at - from + 1
  }
  return marks
}

/** Drops bold that covers the whole text, since headings are bold by style. */
export const withoutWholeBold = ({ words, marks }: MarkedText): Mark[] =>
  marks.filter(
    ({ name, from, to }) =>
      name !== 'bold' || words.slice(0, from).trim() !== '' || words.slice(to).trim() !== '',
  )

/** Whether a colour counts as red text. Other colours are not kept. */
export const isRed = (red: number, green: number, blue: number): boolean =>
  red >= 0xa0 && Math.max(green, blue) <= 0.4 * red

/** The same for six hex digits. */
export function isRedHex(hex: string): boolean {
  const value = /^[\da-f]{6}$/iu.test(hex) ? Number.parseInt(hex, 16) : 0
  return isRed(value >> 16, (value >> 8) & 0xff, value & 0xff)
}
