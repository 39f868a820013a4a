/**
 * A paragraph's words as characters that remember where Yjs stores them. Writing them back changes exactly what the
 * steps changed. A diff could keep an equal word of a deleted task, and comments and colleagues' typing would follow it.
 */
import * as Y from 'yjs'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { decodeMarks } from '#shared/text/merge/marks.ts'
import { changedKeys, HARD_BREAK } from '#shared/text/merge/node.ts'
import { readRuns } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'

export type Stored = Y.XmlElement | Y.XmlText

/** One UTF-16 unit, with marks as a `Run` has them. A new one has no `origin`. */
export type Character = {
  text: string
  marks: string
  origin?: { stored: Stored; offset: number; marks: string } | undefined
}

export const charactersOf = (text: string, marks = ''): Character[] =>
  text.split('').map((unit) => ({ text: unit, marks: unit === '\n' ? HARD_BREAK : marks }))

export const withoutOrigin = ({ text, marks }: Character): Character => ({ text, marks })

export const charactersText = (characters: readonly Character[]): string =>
  characters.map(({ text }) => text).join('')

export function readCharacters(paragraph: Y.XmlFragment): Character[] {
  return paragraph.toArray().flatMap((stored): Character[] => {
    if (stored instanceof Y.XmlText)
      return readRuns(stored)
        .flatMap(({ text, marks }) => text.split('').map((unit) => ({ text: unit, marks })))
        .map((one, offset) => ({ ...one, origin: { stored, offset, marks: one.marks } }))
    if (!(stored instanceof Y.XmlElement) || stored.nodeName !== NODES.hardBreak) return []
    return [{ text: '\n', marks: HARD_BREAK, origin: { stored, offset: 0, marks: HARD_BREAK } }]
  })
}

function writeText(text: Y.XmlText, characters: readonly Character[]): void {
  const originOf = ({ origin }: Character): Character['origin'] =>
    origin?.stored === text ? origin : undefined
  const runs = splitRuns(characters, (right, left) => {
    const [a, b] = [originOf(left), originOf(right)]
    return left.marks === right.marks && (a && b ? a.offset + 1 === b.offset && a.marks === b.marks : a === b)
  })
  const delta: object[] = []
  let passed = 0
  for (const [index, run] of runs.entries()) {
    const [origin, marks] = [originOf(run[0]), decodeMarks(run[0].marks)]
    // As in typing, the old words are deleted before the new ones are inserted.
    const next =
      origin ??
      runs
        .slice(index)
        .map(([first]) => originOf(first))
        .find(Boolean)
    const gone = (next?.offset ?? lengthOf(text)) - passed
    if (gone > 0) delta.push({ delete: gone })
    passed += gone + (origin ? run.length : 0)
    if (origin) {
      const changed = changedKeys(decodeMarks(origin.marks), marks).map((name) => [name, marks[name] ?? null])
      delta.push({ retain: run.length, attributes: Object.fromEntries(changed) })
    } else delta.push({ insert: charactersText(run), attributes: marks })
  }
  if (lengthOf(text) > passed) delta.push({ delete: lengthOf(text) - passed })
  text.applyDelta(delta)
}

/** Yjs warns if a text is read before it is in a document. */
const lengthOf = (text: Y.XmlText): number => (text.doc === null ? 0 : text.length)

/** Writes the characters into the paragraph's own texts, and returns the children that it must then have. */
export function writeCharacters(paragraph: Y.XmlFragment, characters: readonly Character[]): Stored[] {
  const old = paragraph.doc === null ? [] : paragraph.toArray()
  const free = new Set<unknown>(old)
  const parts = splitRuns(characters, (next, last) => next.marks !== HARD_BREAK && last.marks !== HARD_BREAK)
  // A value that is replaced or cleared keeps its text, or the edit would count as one of the structure.
  const [only] = old.length === 1 && parts.length <= 1 ? old : []
  if (only instanceof Y.XmlText && parts[0]?.[0].marks !== HARD_BREAK) {
    writeText(only, characters)
    return [only]
  }
  return parts.map((part) => {
    const own = part.map(({ origin }) => origin?.stored).find((stored) => free.has(stored))
    free.delete(own)
    if (part[0].marks === HARD_BREAK) return own ?? new Y.XmlElement(NODES.hardBreak)
    const text = own instanceof Y.XmlText ? own : new Y.XmlText()
    writeText(text, part)
    return text
  })
}
