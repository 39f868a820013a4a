import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { validatorOver } from '../../harness/validation.ts'

/** A three-paragraph document and the relay's validator for it. */
function setUp() {
  const doc = new Y.Doc()
  const body = doc.getXmlFragment(BODY)
  body.insert(
    0,
    ['甲', '乙', '丙'].map((letter) => paragraphOf(letter.repeat(100))),
  )
  const text = validatorOver([Y.encodeStateAsUpdate(doc)])
  /** Validates an update and returns the relay's count of deleted units. */
  const deletes = (update: Uint8Array): number => {
    const verdict = text.validate(update)
    if (verdict.kind !== 'stored') throw new Error(`it is ${verdict.kind}`)
    return verdict.deletes
  }
  return { doc, body, deletes }
}

test('[W15] the deletion count excludes earlier deletions and content the same update inserted', () => {
  const { doc, body, deletes } = setUp()
  const since = (change: () => void): Uint8Array => {
    const before = Y.encodeStateVector(doc)
    change()
    return Y.encodeStateAsUpdate(doc, before)
  }
  // 100 characters, their text node and its paragraph.
  expect(deletes(since(() => body.delete(1, 1)))).toBe(102)
  // A reconnecting client resends the whole delete set.
  expect(deletes(since(() => body.insert(0, [paragraphOf('丁')])))).toBe(0)
  const both = since(() => {
    body.insert(0, [paragraphOf('戊'.repeat(50))])
    body.delete(0, 1)
    body.delete(0, 1)
  })
  expect(deletes(both)).toBe(3)
})

test('[W1] a reconnecting client’s update is logged without the deletions already stored', () => {
  const doc = new Y.Doc()
  const body = doc.getXmlFragment(BODY)
  body.insert(
    0,
    Array.from({ length: 400 }, (_, nth) => paragraphOf(`第${nth}段`)),
  )
  for (let at = 0; at < body.length; at++) body.delete(at, 1)
  const first = Y.encodeStateAsUpdate(doc)
  const text = validatorOver([first])

  const before = Y.encodeStateVector(doc)
  body.insert(0, [paragraphOf('新')])
  body.insert(0, [paragraphOf('旧')])
  body.delete(0, 1)
  body.delete(5, 1)
  const update = Y.encodeStateAsUpdate(doc, before)
  const verdict = text.validate(update)
  if (verdict.kind !== 'stored') throw new Error(`it is ${verdict.kind}`)
  expect(update.byteLength).toBeGreaterThan(600)
  expect(verdict.update.byteLength).toBeLessThan(100)
  const log = new Y.Doc()
  for (const one of [first, verdict.update]) Y.applyUpdate(log, one)
  expect(Y.encodeStateAsUpdate(log)).toEqual(Y.encodeStateAsUpdate(doc))
})
