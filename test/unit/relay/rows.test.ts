import * as decoding from 'lib0/decoding'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { fullSyncFrames } from '../../../server/relay/sync/fullSync.ts'
import { groupIntoRows, broadcastUpdates } from '../../../server/relay/batch/rows.ts'
import type { AcceptedFrame } from '../../../server/relay/batch/validateFrame.ts'
import { docOfLog } from '../../../server/store/text/apply.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { MESSAGE, SYNC } from '#shared/wire/messages.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { validatorOver, writerState } from '../../harness/validation.ts'

const PLAN = PlanId.parse('p'.repeat(22))

/** Client 1 has written two paragraphs: an element, its text and two letters each. */
function start(): Uint8Array {
  const doc = new Y.Doc()
  doc.clientID = 1
  doc.getXmlFragment(BODY).insert(0, [paragraphOf('甲乙')])
  doc.getXmlFragment(BODY).insert(1, [paragraphOf('丙丁')])
  return Y.encodeStateAsUpdate(doc)
}

/** Validates these frames as one connection's batch. */
function accept(log: readonly Uint8Array[], frames: readonly Uint8Array[]): AcceptedFrame[] {
  const { validate } = validatorOver(log)
  const state = writerState('a')
  return frames.map((update) => {
    const checked = validate(update, state)
    if (checked.kind !== 'stored') throw new Error('it was not taken')
    return checked
  })
}

/** Deletes the first paragraph. */
const DELETION = Uint8Array.of(0, 1, 1, 1, 0, 1)
const [LEFT, RIGHT, KEYED, STRING, TYPE] = [128, 64, 32, 4, 7]
/** Client 9 sets a two-letter value on that paragraph's text, and inserts an element between the letters. */
const LETTERS = [KEYED | STRING, 0, 1, 1, 1, 0x6b, 2, 0x61, 0x62]
const BETWEEN = [LEFT | RIGHT | KEYED | TYPE, 9, 0, 9, 1, 3, 1, 0x70]
const INTO_DELETED = Uint8Array.from([1, 2, 9, 0, ...LETTERS, ...BETWEEN, 0])

test('[P7][W2] an insert into content that the previous frame deleted is stored and broadcast unmerged', () => {
  const log = [start()]
  const frames = accept(log, [DELETION, INTO_DELETED])
  const together = new Y.Doc()
  Y.applyUpdate(together, start())
  expect(() => Y.applyUpdate(together, Y.mergeUpdates([DELETION, INTO_DELETED]))).toThrow(/Unexpected/)

  const rows = groupIntoRows(frames, false)
  const updates = rows.map(({ update }) => update)
  expect(
    docOfLog(PLAN, [...log, ...updates])
      .getXmlFragment(BODY)
      .toJSON(),
  ).toBe('<paragraph>丙丁</paragraph>')
  const reader = new Y.Doc()
  Y.applyUpdate(reader, start())
  for (const update of broadcastUpdates(rows)) Y.applyUpdate(reader, update)
  expect(reader.getXmlFragment(BODY).toJSON()).toBe('<paragraph>丙丁</paragraph>')
})

test('[P7] initial sync merges small updates safely', () => {
  const log = [start(), DELETION, INTO_DELETED]
  const frames = fullSyncFrames({ snapshot: null, tail: log, seq: 3 })
  const newcomer = new Y.Doc()
  for (const frame of frames) {
    const decoder = decoding.createDecoder(frame)
    for (const expected of [MESSAGE.sync, frame === frames.at(-1) ? SYNC.step2 : SYNC.update])
      expect(decoding.readVarUint(decoder)).toBe(expected)
    Y.applyUpdate(newcomer, decoding.readVarUint8Array(decoder))
  }
  expect(newcomer.getXmlFragment(BODY).toJSON()).toBe('<paragraph>丙丁</paragraph>')
  expect(fullSyncFrames({ snapshot: null, tail: log.slice(0, 2), seq: 2 })).toHaveLength(1)
})

test('[W4] updates under two client ids stay separate rows, because merging would reorder them', () => {
  const log = [start()]
  const docs = [5, 6].map((client) => {
    const doc = docOfLog(PLAN, log)
    doc.clientID = client
    return doc
  })
  const updates = docs.map((doc) => {
    const before = Y.encodeStateVector(doc)
    doc.getXmlFragment(BODY).insert(0, [paragraphOf('戊')])
    return Y.encodeStateAsUpdate(doc, before)
  })
  const rows = groupIntoRows(accept(log, updates), false)
  expect(rows.map(({ update }) => update)).toEqual(updates)
  expect(broadcastUpdates(rows)).toHaveLength(1)
})
