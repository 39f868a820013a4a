/** Bytes that no editor sent, or that changed on their way, under the name of somebody who may write. */
import * as fc from 'fast-check'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import type { WebSocket } from 'ws'
import * as Y from 'yjs'
import { BODY, FRONT, SCHEMA_VERSION } from '../../shared/text/schema.ts'
import { MESSAGE, SYNC, syncFrame } from '../../shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { attack, headOf } from '../harness/attack.ts'
import { bombedUpdates, bombedVectors, NO_NUMBERS, ODD_NUMBERS } from '../harness/bombs.ts'
import { scenario } from '../harness/cases.ts'
import { HereRelay } from '../harness/hereRelay.ts'
import { logRows, startTestServer, storedDoc, TIRELESS } from '../harness/testServer.ts'
import { Client, dial, paragraphOf, ready } from '../harness/rawClient.ts'
import { freshUpdate } from '../harness/writing.ts'

/** Frames that one call of a scenario sends. */
const BATCH = 250

/** Messages on which there is no verdict, so that they could not be counted. */
const NOT_OF_THE_TEXT = new Set<unknown>([MESSAGE.awareness, MESSAGE.queryAwareness, MESSAGE.digest])

/** The one client id of a new plan. */
const makerOf = (doc: Y.Doc): number => Math.max(...doc.store.clients.keys())

const framed = (updates: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> =>
  fc.tuple(fc.constantFrom(SYNC.step2, SYNC.update), updates).map(([step, bytes]) => syncFrame(step, bytes))

/** Claims of millions in a few bytes. */
const BOMBS = [
  [1, 255, 255, 255, 127, 1, 0],
  [255, 255, 255, 127],
  [1, 1, 5, 0, 0, 255, 255, 255, 255, 255, 255, 255, 15, 0],
  [1, 1, 5, 0, 8, 255, 255, 255, 127],
  [0, 1, 7, 255, 255, 255, 127],
  [0, 1, 7, 1, 0, 255, 255, 255, 127],
].map((bytes) => Uint8Array.from(bytes))

/** Frames that are no update of ours: cut, random, or claiming more than they hold; and such state vectors. */
function brokenFrames(doc: Y.Doc): fc.Arbitrary<Uint8Array> {
  const [valid, vector] = [freshUpdate(doc, '攻击'.repeat(2000)), Y.encodeStateVector(doc)]
  const update = fc.oneof(
    fc.nat(Math.min(valid.length, 4000) - 1).map((end) => valid.slice(0, end)),
    fc.uint8Array({ minLength: 1, maxLength: 64 }).filter((bytes) => !(bytes[0] === 0 && bytes[1] === 0)),
    fc.constantFrom(...BOMBS),
    { arbitrary: bombedUpdates(makerOf(doc), NO_NUMBERS), weight: 3 },
  )
  const question = fc.oneof(
    update,
    fc.nat(vector.length - 1).map((end) => vector.slice(0, end)),
    changed(vector),
    bombedVectors(makerOf(doc)),
  )
  return fc.oneof(
    fc.uint8Array({ maxLength: 64 }).filter((bytes) => !NOT_OF_THE_TEXT.has(headOf(bytes)[0])),
    question.map((bytes) => syncFrame(SYNC.step1, bytes)),
    framed(update),
    fc.tuple(update, fc.nat(200)).map(([bytes, end]) => syncFrame(SYNC.update, bytes).slice(0, end)),
  )
}

/** The same with one to four bytes changed. */
function changed(bytes: Uint8Array): fc.Arbitrary<Uint8Array> {
  const changes = fc.array(fc.tuple(fc.nat(10_000), fc.nat(255)), { minLength: 1, maxLength: 4 })
  return changes.map((all) => {
    const copy = Uint8Array.from(bytes)
    for (const [where, byte] of all) copy[where % copy.length] = byte
    return copy
  })
}

/** What an editor sends: a paragraph, letters, a mark, an attribute, a deletion, and all of it at once. */
function validUpdates(doc: Y.Doc, clientId: number): Uint8Array[] {
  const own = new Y.Doc()
  own.clientID = clientId
  Y.applyUpdate(own, Y.encodeStateAsUpdate(doc))
  const before = Y.encodeStateVector(own)
  const updates: Uint8Array[] = []
  own.on('update', (update: Uint8Array) => updates.push(update))
  const body = own.getXmlFragment(BODY)
  const [first, paragraph] = [body.get(0), paragraphOf('一段话，供人改动。')]
  body.insert(1, [paragraph])
  const words = paragraph.get(0)
  if (!(words instanceof Y.XmlText) || !(first instanceof Y.XmlElement))
    throw new Error('a text has paragraphs')
  words.insert(2, '新写的')
  words.format(1, 3, { bold: true, link: { href: 'https://a.example' } })
  words.delete(0, 2)
  first.setAttribute('months', '3,4')
  own.getMap(FRONT).set('title', '改过的标题')
  body.delete(2)
  return [...updates, Y.encodeStateAsUpdate(own, before), Y.encodeStateAsUpdate(own)]
}

/** A new plan: the ways to it, and what its log has. */
type Target = {
  attacker: () => WebSocket
  other: () => WebSocket
  rows: () => Promise<number>
  stored: () => Promise<Y.Doc>
}

const open = (target: Target): Promise<Client> => ready(new Client(target.other(), new Y.Doc()))

/** Who was there all along can still write, and has what a newcomer and the log have. */
async function expectUnharmed(target: Target, witness: Client): Promise<void> {
  witness.type('还活着')
  await witness.until(() => witness.acked === witness.sent || witness.closed !== null)
  expect([witness.closed, witness.doc.store.pendingStructs]).toEqual([null, null])
  const newcomer = await open(target)
  expect(newcomer.text()).toBe(witness.text())
  expect((await target.stored()).getXmlFragment(BODY).toJSON()).toBe(witness.text())
  for (const client of [witness, newcomer]) client.close()
}

async function sendBroken(target: Target, seed: number, numRuns: number): Promise<void> {
  const witness = await open(target)
  const before = witness.text()
  let seen = 0
  witness.doc.on('update', () => (seen += 1))
  const verdicts = await attack(target.attacker, fc.sample(brokenFrames(witness.doc), { seed, numRuns }))
  expect([verdicts.length, seen, await target.rows()]).toEqual([numRuns, 0, 1])
  await expectUnharmed(target, witness)
  expect([await target.rows(), witness.text()]).toEqual([2, `${before}<paragraph>还活着</paragraph>`])
}

/** Returns how many rows the log took of them. */
async function sendChanged(target: Target, seed: number, numRuns: number): Promise<number> {
  const witness = await open(target)
  const valid = Array.from({ length: 20 }, (_, nth) =>
    validUpdates(witness.doc, (seed % 1_000_000) * 100 + nth),
  ).flat()
  const updates = fc.oneof(
    { arbitrary: fc.constantFrom(...valid).chain(changed), weight: 9 },
    bombedUpdates(makerOf(witness.doc), ODD_NUMBERS),
  )
  const verdicts = await attack(target.attacker, fc.sample(framed(updates), { seed, numRuns }))
  expect(verdicts).toHaveLength(numRuns)
  await expectUnharmed(target, witness)
  return (await target.rows()) - 2
}

/** Plans after which the relay is a new one: its database lies in memory. */
const PLANS = 200

// A million real connections would take hours.
let here = new HereRelay()
let plans = 0
afterAll(() => here.close())

async function targetHere(): Promise<Target> {
  plans += 1
  if (plans % PLANS === 0) {
    await here.close()
    here = new HereRelay()
  }
  // Somebody new each time, whose share of the relay's time is not used up (W18).
  const [plan, attacker, other] = [await here.plan(SCHOOL_YEAR), here.member('member'), here.member('member')]
  return {
    attacker: () => here.dial(plan, attacker, SCHEMA_VERSION),
    other: () => here.dial(plan, other, SCHEMA_VERSION),
    rows: async () => (await here.store.texts.stored(plan)).seq,
    stored: async () => (await here.store.texts.load(plan)).doc,
  }
}

scenario({
  title:
    '[P7][W3] truncated, random and number-bomb updates and state vectors: each is examined, the log takes nothing, others see nothing',
  test: 2_500,
  soak: 500_000,
  batch: BATCH,
  run: async (seed) => {
    await sendBroken(await targetHere(), seed, BATCH)
    expect(here.faults.splice(0)).toEqual([])
  },
})

let [tried, taken] = [0, 0]
scenario({
  title:
    '[P4][P7] updates with changed bytes and numbers: each is examined; whatever is taken, everyone sees the same, and so it stands in the log',
  test: 2_500,
  soak: 500_000,
  batch: BATCH,
  run: async (seed) => {
    taken += await sendChanged(await targetHere(), seed, BATCH)
    expect(here.faults.splice(0)).toEqual([])
    // Of so many some are taken; otherwise this would show nothing.
    tried += 1
    expect(taken > 0 || tried < 5).toBe(true)
  },
})

test('[P4][P7][W3] both kinds over real sockets: the server lives', async () => {
  const { server, chair, member } = await startTestServer({ ...TIRELESS, GONGNI_SOCKETS_PER_SESSION: '1000' })
  onTestFinished(() => server.remove())
  for (const send of [sendBroken, sendChanged]) {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const target: Target = {
      attacker: () => dial(member, plan, {}),
      other: () => dial(chair, plan, {}),
      rows: async () => logRows(server, plan),
      stored: () => storedDoc(server, plan),
    }
    await send(target, 1, 50)
  }
})
