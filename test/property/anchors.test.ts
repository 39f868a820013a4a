import {
  array,
  assert,
  base64String,
  boolean,
  constantFrom,
  integer,
  oneof,
  property,
  record,
  string,
  tuple,
} from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import { heldSpan } from '#shared/text/anchorPositions.ts'
import { resolveAnchor } from '#shared/text/anchors.ts'
import { DISTINCTIVE_LENGTH, searchTextOf } from '#shared/text/findQuote.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import {
  anchorAt,
  asReleased,
  docWith,
  elementAt,
  move,
  placeOf,
  split,
  textAt,
  anchoredText,
} from '../unit/comments/text.ts'
import { sampled } from '../harness/cases.ts'

/** Few characters, so that quotes recur. */
const words = string({ unit: constantFrom('工', '会', '年', 'a', '𠮷', '，'), minLength: 1, maxLength: 12 })
const texts = array(words, { minLength: 1, maxLength: 5 })
const at = integer({ min: 0, max: 1_000 })
const edits = array(
  tuple(constantFrom('insert', 'delete', 'split', 'move', 'remove', 'bold', 'undo'), at, at, words),
  { maxLength: 12 },
)
type Edit = typeof edits extends { generate: unknown } ? [string, number, number, string] : never

/** Applies one random edit. Positions are taken modulo the current lengths. */
function edit(doc: Y.Doc, undo: Y.UndoManager, [kind, a, b, some]: Edit, step: number): void {
  const body = doc.getXmlFragment('body')
  if (kind === 'undo') undo.undo()
  if (body.length === 0) return
  const index = a % body.length
  if (kind === 'move') move(doc, index, b % body.length)
  if (kind === 'remove') body.delete(index)
  if (!['insert', 'delete', 'split', 'bold'].includes(kind) || elementAt(doc, index).length === 0) return
  const text = textAt(doc, index)
  const offset = b % (text.length + 1)
  const length = Math.min(some.length, text.length - offset)
  if (kind === 'insert') text.insert(offset, some)
  if (kind === 'delete') text.delete(offset, length)
  if (kind === 'bold') text.format(offset, length, { bold: true })
  if (kind === 'split') split(doc, index, offset, `new${step}`)
}

const occurrences = (text: string, quote: string): number => {
  let times = 0
  for (let found = text.indexOf(quote); found >= 0; found = text.indexOf(quote, found + 1)) times += 1
  return times
}

test('[J7] after any edits an anchor resolves to its text, to what remains of it, or to an orphan with its quote', async () => {
  await assert(
    property(texts, at, at, edits, boolean(), (blocks, where, length, changes, isReleased) => {
      const doc = docWith(...blocks)
      const undo = new Y.UndoManager(doc.getXmlFragment('body'), { captureTimeout: 0 })
      const passage = where % blocks.length
      const characters = Array.from(blocks[passage] ?? '')
      const first = where % characters.length
      const from = characters.slice(0, first).join('').length
      const to = characters.slice(0, first + 1 + (length % (characters.length - first))).join('').length
      const made = anchorAt(doc, { from: { passage, offset: from }, to: { passage, offset: to } })
      const anchor = isReleased ? asReleased(made) : made
      expect(anchoredText(doc, anchor)).toBe(anchor.quote)
      for (const [step, change] of changes.entries()) {
        edit(doc, undo, change, step)
        const place = placeOf(doc, anchor)
        const { flat, passages } = searchTextOf(passagesOfDoc(doc).passages)
        if (place.kind === 'range') {
          expect(passages[place.from.passage]?.block).toBe(place.block)
          if (!place.changed) expect(anchoredText(doc, anchor).replaceAll('\n', '')).toBe(anchor.quote)
        } else expect(place).toEqual({ kind: 'orphan', quote: anchor.quote })
        const isEditedInPlace = place.kind === 'range' && place.changed && place.block === anchor.block
        const isRecognisable =
          anchor.quote.length >= DISTINCTIVE_LENGTH ||
          flat.includes(anchor.before + anchor.quote + anchor.after) ||
          passages.some(({ block, text }) => block === anchor.block && text.includes(anchor.quote))
        if (isReleased && occurrences(flat, anchor.quote) === 1 && isRecognisable && !isEditedInPlace)
          expect(anchoredText(doc, anchor).replaceAll('\n', '')).toBe(anchor.quote)
        if (occurrences(flat, anchor.quote) === 0)
          expect(place.kind === 'range' && !place.changed).toBe(false)
      }
    }),
    { numRuns: sampled(150, 300) },
  )
})

test('[J7] resolving an arbitrary anchor never throws', async () => {
  const position = oneof(base64String({ maxLength: 60 }), string({ maxLength: 20 }))
  await assert(
    property(
      texts,
      record({ from: position, to: position, quote: words, before: words, after: words }),
      boolean(),
      (blocks, made, hasOthers) => {
        const doc = docWith(...blocks)
        const text = passagesOfDoc(doc)
        const block = BlockId.parse('p0')
        const others = hasOthers ? [{ block, before: made.after, after: made.before }] : undefined
        const anchor = { ...made, block, others }
        const place = resolveAnchor(searchTextOf(text.passages), anchor, heldSpan(doc, text, anchor))
        expect(['range', 'orphan']).toContain(place.kind)
      },
    ),
  )
})
