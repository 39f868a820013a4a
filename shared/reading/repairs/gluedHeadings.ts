import { typedNumber } from '../../plan/numbering.ts'
import type { Line } from '../lines.ts'

/** …并接受监督。（三）注重宣传。…: a heading whose line a copy ran together with the paragraph before it. */

const WITHIN = /(?<=[。；;！!])(?=[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十]{1,3}[)）])/gu

/** Where the heading begins that is due after a line's own, and that no later line has; -1 for nowhere. */
function placeOfNext(lines: readonly Line[], index: number): number {
  const words = lines[index]?.words ?? ''
  const own = typedNumber(words)
  if (own === null || own.level > 2) return -1
  const isNext = (text: string): boolean => {
    const number = typedNumber(text)
    return number?.level === own.level && number.value === own.value + 1
  }
  const place = [...words.matchAll(WITHIN)].find((match) => isNext(words.slice(match.index)))?.index ?? -1
  if (place < 0) return -1
  for (let at = index + 1; at < lines.length; at++) {
    const later = lines[at]?.words ?? ''
    if ((typedNumber(later)?.level ?? 4) <= own.level) return isNext(later) ? -1 : place
  }
  return place
}

/** The lines with such headings on lines of their own. */
export const partedHeadings = (lines: readonly Line[]): readonly Line[] =>
  lines.flatMap((line, index) => {
    const place = placeOfNext(lines, index)
    return place < 0
      ? [line]
      : [
          { ...line, words: line.words.slice(0, place) },
          { lead: '', words: line.words.slice(place), at: -1 },
        ]
  })
