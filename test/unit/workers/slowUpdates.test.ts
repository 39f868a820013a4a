/** Small, well-formed updates that are slow for Yjs or the relay to apply. */
import * as encoding from 'lib0/encoding'
import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { validateAndApply } from '../../../server/relay/validate/validateUpdate.ts'
import { LEFT, STRING } from '../../../server/relay/validate/scanUpdate.ts'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import type { Member } from '../../harness/members.ts'
import { Client, paragraphOf, ready } from '../../harness/rawClient.ts'

const LETTERS = 30_000

/** Letters that all share one origin, so Yjs scans every letter of a lower client id for each of them. */
function quadraticUpdate(doc: Y.Doc, client: number): Uint8Array {
  const encoder = encoding.createEncoder()
  for (const number of [1, LETTERS, client, 0]) encoding.writeVarUint(encoder, number)
  for (let nth = 0; nth < LETTERS; nth++) {
    encoding.writeUint8(encoder, STRING | LEFT)
    encoding.writeVarUint(encoder, doc.clientID)
    encoding.writeVarUint(encoder, Y.getState(doc.store, doc.clientID) - 1)
    encoding.writeVarString(encoder, 'x')
  }
  encoding.writeVarUint(encoder, 0)
  return encoding.toUint8Array(encoder)
}

async function opened() {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  const plan = await here.plan(SCHOOL_YEAR)
  const join = (member: Member) => ready(new Client(here.dial(plan, member, SCHEMA_VERSION), new Y.Doc()))
  return { here, plan, join }
}

const answered = (client: Client): Promise<void> =>
  client.until(() => client.acked === client.sent || client.closed !== null)

test('[P7][W18] an update that would take Yjs minutes is refused, and others keep writing', async () => {
  const { here, plan, join } = await opened()
  const hostile = await join(here.member('member'))
  hostile.doc.clientID = 3
  hostile.type('甲')
  hostile.update(quadraticUpdate(hostile.doc, 1))
  await answered(hostile)
  expect(hostile.refused).toEqual([])
  const before = await here.store.log.head(plan)

  const nth = hostile.update(quadraticUpdate(hostile.doc, 2))
  await answered(hostile)
  expect(await here.store.log.head(plan)).toBe(before)
  expect(hostile.refused).toEqual([{ nth, code: 'malformed' }])

  const other = await join(here.chair)
  other.type('照常')
  await answered(other)
  expect([await here.store.log.head(plan), here.faults]).toEqual([before + 1, []])
})

test('[P7][W18] loading a log that would take Yjs minutes times out, and is not retried at once', async () => {
  const { here, plan, join } = await opened()
  const writer = await join(here.chair)
  writer.doc.clientID = 3
  writer.type('甲')
  await answered(writer)
  const rows = [1, 2].map((client) => ({ ...here.chair, update: quadraticUpdate(writer.doc, client) }))
  await here.store.transaction(async () =>
    here.store.log.append(plan, await here.store.log.head(plan), rows, 0),
  )

  await expect(() => here.store.texts.load(plan)).rejects.toThrow('took more than')
  await expect(() => here.store.texts.load(plan)).rejects.toThrow('not tried again yet')
  expect((await here.store.texts.load(await here.plan(SCHOOL_YEAR))).seq).toBe(1)
})

test('[P7] a reader’s edit is refused without loading a replica', async () => {
  const { here, join } = await opened()
  const reader = await join(here.member('reader'))
  const load = vi.spyOn(here.relay.deps.store, 'load')
  reader.type('不该')
  await answered(reader)
  expect([reader.refused, load.mock.calls]).toEqual([[{ nth: reader.sent, code: 'not-allowed' }], []])
})

test('[soak][W18] a slow but legitimate replacement in 20,000 blocks is accepted', () => {
  const [doc, replica] = [new Y.Doc(), new Y.Doc()]
  const blocks = Array.from({ length: 20_000 }, () => paragraphOf('组织召开职工书屋座谈会，'.repeat(3)))
  doc.getXmlFragment(BODY).insert(0, blocks)
  const send = () => validateAndApply(Y.encodeStateAsUpdate(doc, Y.encodeStateVector(replica)), replica).kind
  expect(send()).toBe('new')
  doc.transact(() => {
    for (const { firstChild: text } of blocks) {
      if (!(text instanceof Y.XmlText)) throw new Error('a paragraph has a text')
      text.delete(2, 2)
      text.insert(2, '举办')
    }
  })
  expect(send()).toBe('new')
})
