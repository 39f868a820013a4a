/** Whether words in another block are a comment's own, which were moved there, or were written there since. */
import type { Anchor } from './anchorSchema.ts'
import { CLEAR, DISTINCTIVE_LENGTH, type SearchText, unbroken } from './findQuote.ts'
import { lineDigests, rowOf } from './lineDigests.ts'
import { bareQuote, bareText, likeness, type QuoteOccurrence, type Sides } from './occurrences.ts'

/** So many Chinese characters say as much as DISTINCTIVE_LENGTH letters or digits. */
const DISTINCTIVE_HAN = 5

/** Whether a quote is too long to be written again by coincidence, as a name or a sum is. */
export const isDistinctive = (quote: string): boolean =>
  quote.length >= DISTINCTIVE_LENGTH || (quote.match(/\p{Script=Han}/gu)?.length ?? 0) >= DISTINCTIVE_HAN

const letters = (text: string): string => text.replaceAll(/\P{L}/gu, '')

/** Whether `now` has every character of `old`, in order. */
function isWithin(old: string, now: string): boolean {
  let found = 0
  for (const character of now) if (old.startsWith(character, found)) found += character.length
  return found === old.length
}

/** Whether the words are a line or a sentence by themselves. */
const standsAlone = (quote: string, { before, after }: Sides): boolean =>
  /[\n。；.;]\P{L}*$/u.test(before) && (/[。；.;]$/u.test(quote) || /^\P{L}*[\n。；.;]/u.test(after))

/** Whether the words that stood around the quote stand around this occurrence. Figures may differ, and words be added. */
export function hasOldSides(anchor: Anchor, now: Sides): boolean {
  const old = bareQuote(anchor)
  const [before, after] = [letters(old.before), letters(old.after)]
  if (before + after === '') return standsAlone(old.quote, now)
  const [head = '', tail = ''] = [now.before.split('\n').at(-1), now.after.split('\n')[0]]
  return (
    (isWithin(before, head) || letters(now.before).endsWith(before)) &&
    (isWithin(after, tail) || letters(now.after).startsWith(after))
  )
}

/** Whether the quote left the rest of its line behind, as a cut does. Deleting the line takes the rest along. */
export function isRestLeft(text: SearchText, block: string, old: Sides): boolean {
  const { flat } = bareText(text)
  const [before, after] = [letters(old.before).slice(-CLEAR), letters(old.after).slice(0, CLEAR)]
  const own = letters(text.passages.map((one) => (one.block === block ? one.text : '')).join(''))
  return (
    (own.includes(before) && own.includes(after)) ||
    flat.includes(unbroken(old.before).slice(-CLEAR) + unbroken(old.after).slice(0, CLEAR))
  )
}

export function haveWordsMoved(text: SearchText, anchor: Anchor, found: QuoteOccurrence): boolean {
  const old = bareQuote(anchor)
  const { source, passages } = text
  // Any new row may have 王丽 or 3月 in a cell. So the whole row must have moved, or the old cell be left.
  if (source && rowOf(source.elements[found.from.passage]) && !isDistinctive(old.quote)) {
    if (lineDigests(source, found).includes(anchor.digest ?? '')) return true
    if (!passages.some(({ block }) => block === anchor.block)) return false
  }
  if (hasOldSides(anchor, found)) return true
  // Without their sides, the words need two signs, of which one is about themselves.
  const isSingled = standsAlone(old.quote, found)
  if (isSingled === isDistinctive(old.quote)) return isSingled
  return likeness(old, found) >= CLEAR || isRestLeft(text, anchor.block, old)
}
