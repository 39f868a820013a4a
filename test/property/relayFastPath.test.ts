/** The fast validation path must give the same verdicts and the same log as the full one. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { RangeSet } from '../../server/relay/validate/rangeSet.ts'
import { validateAndApply } from '../../server/relay/validate/validateUpdate.ts'
import { BODY } from '#shared/text/schema.ts'
import { sampled } from '../harness/cases.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { submit, textOver } from '../harness/validation.ts'

type Act =
  | { kind: 'type'; block: number; at: number; words: string }
  | { kind: 'erase'; block: number; at: number; length: number }
  | { kind: 'bold'; block: number; at: number }
  | { kind: 'paragraph'; block: number }
  | { kind: 'remove'; block: number }
  | { kind: 'attribute'; block: number }
  | { kind: 'receive' }
/** One edit, and whether its update is sent, sent twice, lost or corrupted. */
type Step = {
  writer: number
  act: Act
  delivery: 'sent' | 'twice' | 'lost' | 'changed'
  byte: number
  rest: number
}

const nat = fc.nat(1000)
const act: fc.Arbitrary<Act> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('type' as const),
      block: fc.nat(3),
      at: nat,
      words: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 4 }),
    }),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('erase' as const),
      block: fc.nat(3),
      at: nat,
      length: fc.integer({ min: 1, max: 3 }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('bold' as const), block: fc.nat(3), at: nat }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constantFrom('paragraph', 'remove', 'attribute'),
      block: fc.nat(3),
    }),
  },
  { weight: 2, arbitrary: fc.constant({ kind: 'receive' as const }) },
)
const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.record({
    writer: fc.nat(2),
    act,
    delivery: fc.constantFrom(
      'sent' as const,
      'sent' as const,
      'sent' as const,
      'twice' as const,
      'lost' as const,
      'changed' as const,
    ),
    byte: nat,
    rest: fc.nat(20),
  }),
  { minLength: 1, maxLength: 60 },
)

function perform(doc: Y.Doc, one: Exclude<Act, { kind: 'receive' }>): void {
  const body = doc.getXmlFragment(BODY)
  if (one.kind === 'paragraph' || body.length === 0) return body.insert(0, [paragraphOf('新的一段')])
  const block = one.block % body.length
  const element = body.get(block)
  const text = element instanceof Y.XmlElement ? element.get(0) : null
  if (!(element instanceof Y.XmlElement) || !(text instanceof Y.XmlText)) return
  switch (one.kind) {
    case 'remove':
      return body.delete(block)
    case 'attribute':
      return element.setAttribute('months', '3')
    case 'type':
      return text.insert(one.at % (text.length + 1), one.words)
    case 'bold':
      if (text.length > 0) text.format(one.at % text.length, 1, { bold: true })
      return
    case 'erase':
      if (text.length > 0)
        text.delete(one.at % text.length, Math.min(one.length, text.length - (one.at % text.length)))
  }
}

function startOf(): Uint8Array {
  const doc = new Y.Doc()
  doc.clientID = 1
  doc.getXmlFragment(BODY).insert(0, ['一、指导思想', '二、工作目标', '三月份：'].map(paragraphOf))
  return Y.encodeStateAsUpdate(doc)
}
const START = startOf()

/** Validates every update against a full replica. */
function fullPath() {
  const log = [START]
  const replica = new Y.Doc()
  Y.applyUpdate(replica, START)
  const validate = (update: Uint8Array): string => {
    const verdict = validateAndApply(update, replica)
    if (verdict.kind !== 'new') return verdict.kind === 'refused' ? verdict.code : verdict.kind
    log.push(verdict.update)
    return 'new'
  }
  return { log, validate }
}

/** Validates as a room does, and counts the updates that took the fast path. */
function roomPath() {
  const log = [START]
  const text = textOver(log)
  let fast = 0
  const validate = async (update: Uint8Array): Promise<string> => {
    const verdict = await submit(text, update)
    if (verdict.kind !== 'applied') return verdict.kind === 'refused' ? verdict.code : verdict.kind
    if (verdict.isFast) fast += 1
    log.push(verdict.update)
    text.committed(log.length)
    return 'new'
  }
  return { log, text, validate, fast: () => fast }
}

const stateOf = (log: readonly Uint8Array[]): Uint8Array => {
  const doc = new Y.Doc()
  for (const update of log) Y.applyUpdate(doc, update)
  return Y.encodeStateAsUpdate(doc)
}

test('[W3][W4][W5] the fast path and the full path give the same verdicts and the same log', async () => {
  let [fast, all] = [0, 0]
  await fc.assert(
    fc.property(steps, async (history) => {
      const [full, room] = [fullPath(), roomPath()]
      const docs = [0, 1, 2].map((nth) => {
        const doc = new Y.Doc()
        doc.clientID = 100 + nth
        Y.applyUpdate(doc, START)
        return doc
      })
      const send = async (update: Uint8Array): Promise<void> => {
        let expected: string
        try {
          expected = full.validate(update)
        } catch {
          // The full path's replica is unusable. The room must report that too, and the history ends.
          expected = 'corrupted'
        }
        expect(await room.validate(update)).toBe(expected)
        fc.pre(expected !== 'corrupted')
        all += 1
      }
      for (const { writer, act: one, delivery, byte, rest } of history) {
        const doc = docs[writer]
        if (doc === undefined) continue
        if (one.kind === 'receive') {
          Y.applyUpdate(doc, stateOf(room.log))
          await send(Y.encodeStateAsUpdate(doc, room.text.vector()))
          continue
        }
        // Two calls in a row evict the replica.
        if (rest <= 1) room.text.evictIfIdle()
        if (rest === 1) room.text.evictIfIdle()
        const before = Y.encodeStateVector(doc)
        const updates: Uint8Array[] = []
        const keep = (update: Uint8Array): number => updates.push(update)
        doc.on('update', keep)
        doc.transact(() => perform(doc, one))
        doc.off('update', keep)
        for (const update of updates) {
          if (delivery === 'changed') {
            const changed = update.slice()
            changed[byte % changed.length] = byte % 256
            await send(changed)
          }
          if (delivery !== 'lost') await send(update)
          if (delivery === 'twice') await send(Y.encodeStateAsUpdate(doc, before))
        }
      }
      expect(room.log).toEqual(full.log)
      expect(room.text.vector()).toEqual(Y.encodeStateVectorFromUpdate(stateOf(room.log)))
      fast += room.fast()
    }),
    { numRuns: sampled(150, 400) },
  )
  // Guards against a vacuous test.
  expect(fast / all).toBeGreaterThan(0.1)
})

test('RangeSet behaves like a set of ids', async () => {
  const edit = fc.record({
    client: fc.nat(1),
    from: fc.nat(30),
    length: fc.integer({ min: 1, max: 8 }),
    inside: fc.boolean(),
  })
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 40 }), (edits) => {
      const ranges = new RangeSet()
      const set = new Set<string>()
      for (const { client, from, length, inside } of edits) {
        if (inside) ranges.add(client, from, from + length)
        else ranges.remove(client, from, from + length)
        for (let clock = from; clock < from + length; clock++)
          if (inside) set.add(`${client} ${clock}`)
          else set.delete(`${client} ${clock}`)
      }
      for (let client = 0; client < 2; client++)
        for (let from = 0; from < 40; from++)
          for (const to of [from + 1, from + 3]) {
            const has = Array.from({ length: to - from }, (_, n) => set.has(`${client} ${from + n}`))
            expect(ranges.covers(client, from, to)).toBe(has.every(Boolean))
            expect(ranges.overlaps(client, from, to)).toBe(has.some(Boolean))
          }
    }),
    { numRuns: sampled(60, 300) },
  )
})
