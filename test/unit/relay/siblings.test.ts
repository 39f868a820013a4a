/** Updates whose left and right origins have different parents, which replicas would apply differently. */
import * as fc from 'fast-check'
import * as encoding from 'lib0/encoding'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { ParentIndex, type TextId } from '../../../server/relay/validate/parentIndex.ts'
import { validateAndApply } from '../../../server/relay/validate/validateUpdate.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { submit, textOver } from '../../harness/validation.ts'

/** Clocks in two paragraphs made by `paragraphOf`, which creates the element, its text, then the letters. */
const [FIRST, SECOND] = [
  { element: 0, letters: 2 },
  { element: 4, letters: 6 },
]
const WRITER = 7

function twoParagraphs(): Y.Doc {
  const doc = new Y.Doc()
  doc.clientID = WRITER
  doc.getXmlFragment(BODY).insert(0, [paragraphOf('甲乙')])
  doc.getXmlFragment(BODY).insert(1, [paragraphOf('丙丁')])
  return doc
}

/** An update in which client 9 inserts an element or a letter between two of the writer's clocks. */
function between(left: number, right: number, what: 'element' | 'letter'): Uint8Array {
  const encoder = encoding.createEncoder()
  const info = 128 | 64 | (what === 'element' ? 7 : 4)
  for (const number of [1, 1, 9, 0]) encoding.writeVarUint(encoder, number)
  encoding.writeUint8(encoder, info)
  for (const number of [WRITER, left, WRITER, right]) encoding.writeVarUint(encoder, number)
  if (what === 'element') encoding.writeVarUint(encoder, 3)
  encoding.writeVarString(encoder, what === 'element' ? 'paragraph' : '字')
  encoding.writeVarUint(encoder, 0)
  return encoding.toUint8Array(encoder)
}

test.each([
  ['an element between a block and letters in another', FIRST.element, SECOND.letters, 'element'],
  ['a letter between letters of two texts', FIRST.letters, SECOND.letters, 'letter'],
] as const)('[P4][W3] %s is malformed, even if one side is deleted', (_what, left, right, what) => {
  expect(validateAndApply(between(left, right, what), twoParagraphs())).toEqual({
    kind: 'refused',
    code: 'malformed',
  })
  const without = twoParagraphs()
  without.getXmlFragment(BODY).delete(1)
  expect(validateAndApply(between(left, right, what), without)).toEqual({
    kind: 'refused',
    code: 'malformed',
  })
})

test('[W3] an insert between siblings is accepted, even if they are deleted', () => {
  expect(validateAndApply(between(FIRST.element, SECOND.element, 'element'), twoParagraphs()).kind).toBe(
    'new',
  )
  const doc = twoParagraphs()
  doc.getXmlFragment(BODY).delete(0)
  expect(validateAndApply(between(FIRST.letters, FIRST.letters + 1, 'letter'), doc).kind).toBe('new')
})

test('[P4][W3] a letter between two known texts does not take the fast path', async () => {
  const doc = twoParagraphs()
  const updates = [Y.encodeStateAsUpdate(doc)]
  const text = textOver(updates)
  const outcomeOf = async (update: Uint8Array): Promise<string> => {
    const { kind, isFast } = await submit(text, update)
    if (kind !== 'applied') return kind
    return isFast ? 'plain' : 'new'
  }
  doc.on('update', (update: Uint8Array) => updates.push(update))
  const typeIn = (nth: number): Promise<string> => {
    const element = doc.getXmlFragment(BODY).get(nth)
    const words = element instanceof Y.XmlElement ? element.get(0) : null
    if (words instanceof Y.XmlText) words.insert(1, '又')
    return outcomeOf(updates.at(-1) ?? new Uint8Array())
  }
  expect([await typeIn(0), await typeIn(0), await typeIn(1), await typeIn(1)]).toEqual([
    'new',
    'plain',
    'new',
    'plain',
  ])
  expect(await outcomeOf(between(FIRST.letters, SECOND.letters, 'letter'))).toBe('corrupted')
})

test('ParentIndex maps exactly the added ids to their text', async () => {
  const run = fc.record({
    from: fc.nat(30),
    length: fc.integer({ min: 1, max: 8 }),
    text: fc.record({ client: fc.constantFrom(1, 4_294_967_295), clock: fc.nat(1) }),
  })
  await fc.assert(
    fc.property(fc.array(run, { maxLength: 30 }), (runs) => {
      const index = new ParentIndex()
      const known = new Map<number, TextId>()
      for (const { from, length, text } of runs) {
        index.add(WRITER, from, from + length, text)
        for (let clock = from; clock < from + length; clock++) if (!known.has(clock)) known.set(clock, text)
      }
      for (let from = 0; from < 42; from++) {
        expect(index.textOf(WRITER, from)).toEqual(known.get(from) ?? null)
        const all = [0, 1, 2].map((more) => known.has(from + more))
        expect(index.covers(WRITER, from, from + 3)).toBe(all.every(Boolean))
      }
    }),
    { numRuns: 300 },
  )
})
