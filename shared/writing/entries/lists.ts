/** Takes an entry's words out of a text that lists several, or adds them, and keeps its numbers and separators tidy. */
import { endOfWords } from '#shared/plan/fields/fields.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { renumbered } from '#shared/plan/numbering/paragraphNumbers.ts'
import { markerLength, overlap, type PlacedEntry } from '#shared/reading/reader/entries.ts'
import { clausesOf, sentencesIn, type Span } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entriesInText, type Entry } from '../fields/entry.ts'

const SEPARATOR_BEFORE = /(?:[\s。；;，,、.！!]|\band\s){0,12}$/u
const SEPARATOR_AFTER = /^(?:[\s。；;，,、.！!]|(?<=\s)and\s){0,12}/u
const MAX_MARKER = 8

/** The number or bullet that ends at this offset; '' if there is none. */
function markerBefore(text: string, end: number): string {
  for (let start = Math.max(0, end - MAX_MARKER); start < end; start++) {
    const isOpening = start === 0 || /[\s。；;：:，,]/u.test(text.charAt(start - 1))
    if (isOpening && markerLength(text.slice(start)) === end - start) return text.slice(start, end)
  }
  return ''
}

/** An entry's words without their marker and closing punctuation: its clauses, its tails and the values that are its alone. */
export function wordsOfEntry(entry: Entry, own: PlacedEntry): Span {
  const { text } = entry.block
  const apart = entriesInText(entry).filter((one) => !overlap(one, own))
  const sentence = sentencesIn(text).findLast(({ start }) => start < own.end) ?? own
  // A goal in a later clause of a task has its date from that task's words.
  const sharers = entriesInText(entry).filter((one) => !overlap(one, own) || one.start < own.start)
  const shared = sharers.flatMap(({ spans }) => Object.values(spans).flat())
  const values = Object.values(own.spans)
    .flat()
    .filter((span) => overlap(span, sentence) && shared.every((other) => !overlap(span, other)))
  const parts = [own, ...values, ...own.tails.filter(({ start }) => start < text.length)]
  const clauses = clausesOf(text, 'comma').filter(
    (clause) => parts.some((part) => overlap(part, clause)) && apart.every((one) => !overlap(one, clause)),
  )
  const from = Math.max(0, ...apart.map(({ end }) => (end <= own.start ? end : 0)))
  const to = Math.min(text.length, ...apart.map(({ start }) => (start >= own.end ? start : Infinity)))
  const all = [...parts, ...clauses].filter(({ start, end }) => start >= from && end <= to)
  const start = Math.min(own.start, ...all.map((span) => span.start))
  const end = endOfWords(text.slice(0, Math.max(own.end, ...all.map((span) => span.end))))
  const marker = markerLength(text.slice(start, end))
  // 3、4月 are months, which the entry has among its own words.
  return { start: start + (start + marker <= own.start || !own.spans.due ? marker : 0), end }
}

/** A line break separates more than the end of a sentence, and that more than a comma. */
const strengthOf = (separator: string): number =>
  [/[，,、]/u, /[；;]/u, /[。.！!]/u, /\n/u].findLastIndex((sign) => sign.test(separator))

/** The edits, one after another, that remove these words. `later` are the starts of the entries after them. */
export function entryRemovalEdits(text: string, words: Span, later: readonly number[]): TextEdit[] {
  const after = SEPARATOR_AFTER.exec(text.slice(words.end))?.[0] ?? ''
  const next = words.end + after.length
  const marker = markerBefore(text, words.start)
  // The marker stays for the rest of its line.
  const losesMarker = next === text.length || after.includes('\n') || markerLength(text.slice(next)) > 0
  const start = words.start - (losesMarker ? marker.length : 0)
  const isFirst = start === 0 || (marker !== '' && !losesMarker)
  const before = isFirst ? '' : (SEPARATOR_BEFORE.exec(text.slice(0, start))?.[0] ?? '')
  const keepsAfter = before !== '' && (next === text.length || strengthOf(after) > strengthOf(before))
  const cut = keepsAfter ? { from: start - before.length, to: words.end } : { from: start, to: next }

  const numbers: TextEdit[] = []
  let value = losesMarker ? typedNumber(marker)?.value : undefined
  for (const at of later.toSorted((a, b) => a - b)) {
    const own = markerBefore(text, at)
    const number = typedNumber(own)
    if (value === undefined || number?.value !== value + 1) continue
    numbers.unshift({ from: at - own.length, to: at, text: renumbered(number, value) })
    value += 1
  }
  return [...numbers, { ...cut, text: '' }]
}

/** A cell's text, and where its items start. */
export type ItemList = { text: string; starts: readonly number[] }

/**
 * Where another item goes at the end of a cell, and what stands before it, best first. The separator is that of
 * `sample`, a cell with several items.
 */
export function joints(
  { text, starts }: ItemList,
  sample: ItemList | undefined,
): { at: number; joint: string }[] {
  const marker = markerBefore(text, starts.at(-1) ?? 0)
  const number = typedNumber(marker)
  const next = number === null ? marker : renumbered(number, number.value + 1)
  const second = sample?.starts[1] ?? 0
  const between = sample?.text.slice(0, second - markerBefore(sample.text, second).length) ?? ''
  const separator = SEPARATOR_BEFORE.exec(between)?.[0] ?? ''
  const onNewLine = { at: text.trimEnd().length, joint: '\n' }
  const places = separator === '' ? [onNewLine] : [{ at: endOfWords(text), joint: separator }, onNewLine]
  // Before 5人制足球赛, "2." needs a space, or it reads as 2.5. After "99." the reader knows no next number.
  const markers = number === null ? [next] : [next, `${next} `, '']
  return markers.flatMap((one) => places.map(({ at, joint }) => ({ at, joint: joint + one })))
}
