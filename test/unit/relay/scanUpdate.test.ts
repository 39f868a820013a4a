import * as encoding from 'lib0/encoding'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { validateAndApply } from '../../../server/relay/validate/validateUpdate.ts'
import { FRONT } from '#shared/text/schema.ts'

const GC = 0
const SKIP = 10
const ITEM_BITS = [32, 64, 128]

/** One client's section: `deleted` deleted clocks from 0, then structs as [info byte, length]. */
function section(client: number, deleted: number, ...structs: [number, number][]): number[] {
  const run = deleted === 0 ? [] : [1, 1, FRONT.length, ...Buffer.from(FRONT), deleted]
  return [structs.length + (deleted === 0 ? 0 : 1), client, 0, ...run, ...structs.flat()]
}
const update = (...sections: number[][]): Uint8Array =>
  Uint8Array.from([sections.length, ...sections.flat(), 0])

const MALFORMED = { kind: 'refused', code: 'malformed' }

test.each([
  ['GC', GC],
  ['skip', SKIP],
])(
  '[P7][W3] a %s struct with item flags is malformed, because Yjs applies it but cannot merge it',
  (_what, kind) => {
    expect(validateAndApply(update(section(7, 2, [kind, 3])), new Y.Doc()).kind).toBe('new')
    for (const bit of ITEM_BITS)
      expect(validateAndApply(update(section(7, 2, [kind | bit, 3])), new Y.Doc())).toEqual(MALFORMED)
  },
)

test('[P7][W3] a client section with only skips is malformed, because it would log an unclaimed client id', () => {
  expect(validateAndApply(update(section(8, 0, [SKIP, 3]), section(7, 2)), new Y.Doc())).toEqual(MALFORMED)
})

/** An update with one format attribute of this JSON value. */
function formatted(value: string): Uint8Array {
  const encoder = encoding.createEncoder()
  for (const number of [1, 1, 7, 0, 6, 1]) encoding.writeVarUint(encoder, number)
  for (const part of [FRONT, 'bold', value]) encoding.writeVarString(encoder, part)
  encoding.writeVarUint(encoder, 0)
  return encoding.toUint8Array(encoder)
}

test('[P4][W3] a JSON number that overflows to Infinity is malformed', () => {
  expect(validateAndApply(formatted('{"size":1e9}'), new Y.Doc()).kind).toBe('new')
  for (const value of ['1e999', '{"size":-1e999}'])
    expect(validateAndApply(formatted(value), new Y.Doc())).toEqual(MALFORMED)
})

const deleting = (...sections: number[][]): Uint8Array =>
  Uint8Array.from([0, sections.length, ...sections.flat()])

test('[P7][W3] a delete set with repeated or unordered ranges is malformed', () => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, update(section(7, 9), section(5, 9)))
  expect(validateAndApply(deleting([7, 2, 0, 2, 4, 2], [5, 1, 0, 9]), doc).kind).toBe('known')
  expect(validateAndApply(deleting([7, 2, 0, 4, 0, 4]), doc)).toEqual(MALFORMED)
  expect(validateAndApply(deleting([7, 2, 4, 2, 0, 2]), doc)).toEqual(MALFORMED)
  expect(validateAndApply(deleting([7, 1, 0, 2], [7, 1, 4, 2]), doc)).toEqual(MALFORMED)
})

test('[P7][W3] an overlong varint is malformed, because NaN would pass every bounds check', () => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, update(section(7, 9)))
  const endless = [...Array<number>(150).fill(0x80), 0]
  expect(validateAndApply(deleting([7, 1, 0, 2], [...endless, 0], [7, 1, 0, 2]), doc)).toEqual(MALFORMED)
})

test('[P7][W3] a signed varint that Yjs cannot read is malformed, even next to known structs', () => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, update(section(5, 9)))
  const withValue = (...number: number[]): Uint8Array =>
    update([1, 7, 0, 8, 1, FRONT.length, ...Buffer.from(FRONT), 1, 125, ...number], section(5, 9))
  expect(validateAndApply(withValue(0xff, 0xff, 0xff, 0xff, 0x0f), doc).kind).toBe('new')
  expect(validateAndApply(withValue(...Array<number>(8).fill(0xff), 1), doc)).toEqual(MALFORMED)
})
