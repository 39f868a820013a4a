import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { WorkerReplica } from '../../server/relay/replica/replica.ts'
import { TextIndex } from '../../server/relay/validate/textIndex.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { newPlanId } from '../harness/relayProcess.ts'

const BLOCKS = 6
const edits = fc.array(fc.record({ block: fc.nat(BLOCKS - 1), at: fc.nat(6), length: fc.nat(3) }), {
  maxLength: 3,
})
type Edits = typeof edits extends fc.Arbitrary<infer One> ? One : never

const texts = (doc: Y.Doc): Y.XmlText[] =>
  [...doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)].filter(
    (node) => node instanceof Y.XmlText,
  )

function edited(base: Y.Doc, client: number, list: Edits): Y.Doc {
  const doc = new Y.Doc()
  doc.clientID = client
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(base))
  for (const { block, at, length } of list) {
    const text = texts(doc)[block]
    text?.delete(Math.min(at, text.length), length)
    text?.insert(Math.min(at, text.length), String(client))
  }
  return doc
}

test('[W13] a stock client’s backlog is refused exactly if a colleague replaced words in one of its blocks', async () => {
  const first = new Y.Doc()
  for (let block = 0; block < BLOCKS; block++) {
    const paragraph = new Y.XmlElement('paragraph')
    paragraph.insert(0, [new Y.XmlText('经费3000元。')])
    first.getXmlFragment(BODY).push([paragraph])
  }
  await fc.assert(
    fc.property(edits, edits, edits, (earlier, ourEdits, theirEdits) => {
      const base = edited(first, 1, earlier)
      const [ours, theirs] = [edited(base, 4, ourEdits), edited(base, 5, theirEdits)]
      const log = Y.encodeStateAsUpdate(theirs)
      const index = new TextIndex()
      index.addLogged(log)
      const { kind } = new WorkerReplica(newPlanId(), [log]).validate(
        {
          update: Y.encodeStateAsUpdate(ours, Y.encodeStateVector(theirs)),
          maxBytes: Infinity,
          dryRun: false,
          barredClients: [],
          sender: { client: 4, isBacklog: true, vector: Y.encodeStateVector(ours), unread: [] },
        },
        index,
      )
      const isShared = ourEdits.some(({ block }) => theirEdits.some((edit) => edit.block === block))
      expect(kind).toBe(isShared ? 'refused' : ourEdits.length === 0 ? 'known' : 'applied')
    }),
    { seed: 1, numRuns: 1_000 },
  )
})

const FIGURE = '3000'
const WORDS = `四月春游，经费${FIGURE}元，由王丽负责。`
const change = fc.record({ at: fc.nat(FIGURE.length), length: fc.nat(FIGURE.length) })

function changeOf(base: Uint8Array, client: number, edit: (text: Y.XmlText) => void): Uint8Array {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, base)
  doc.clientID = client
  const updates: Uint8Array[] = []
  doc.on('update', (update: Uint8Array) => updates.push(update))
  doc.transact(() => texts(doc).forEach(edit))
  return Y.mergeUpdates(updates)
}

test.each(['unread', 'loaded'])(
  '[W13] two changes of one figure clash, and typing beside one does not (%s)',
  async (how) => {
    const first = new Y.Doc()
    first.getXmlFragment(BODY).push([paragraphOf(WORDS)])
    const base = Y.encodeStateAsUpdate(first)
    const retype = (client: number, { at, length }: { at: number; length: number }): Uint8Array =>
      changeOf(base, client, (text) => {
        const start = WORDS.indexOf(FIGURE) + at
        text.delete(start, Math.min(length, FIGURE.length - at))
        text.insert(start, String(client))
      })
    const verdictOf = (theirs: Uint8Array, ours: Uint8Array): string => {
      const index = new TextIndex()
      for (const update of [base, theirs]) index.addLogged(update)
      const copy = new Y.Doc()
      for (const update of [base, theirs]) Y.applyUpdate(copy, update)
      let loaded = ours
      // Of a loaded copy, Yjs sends only what changed the document.
      copy.on('update', (update: Uint8Array) => (loaded = update))
      Y.applyUpdate(copy, ours)
      const isLoaded = how === 'loaded'
      const sender = {
        client: isLoaded ? 9 : 4,
        isBacklog: false,
        vector: null,
        unread: isLoaded ? [] : [theirs],
      }
      const candidate = {
        update: isLoaded ? loaded : ours,
        maxBytes: Infinity,
        dryRun: false,
        barredClients: [],
      }
      return new WorkerReplica(newPlanId(), [base, theirs]).validate({ ...candidate, sender }, index).kind
    }
    await fc.assert(
      fc.property(change, change, fc.nat(5), (theirs, ours, at) => {
        expect(verdictOf(retype(5, theirs), retype(4, ours))).toBe('refused')
        expect(
          verdictOf(
            retype(5, theirs),
            changeOf(base, 4, (text) => text.insert(at, '2次')),
          ),
        ).toBe('applied')
      }),
      { seed: 1, numRuns: 300 },
    )
  },
)

test('[W13] a stock client types on without a replica, unless an unread edit is in the same text', () => {
  const first = new Y.Doc()
  first.getXmlFragment(BODY).push([paragraphOf(WORDS), paragraphOf(WORDS)])
  const base = Y.encodeStateAsUpdate(first)
  const typed = (client: number, block: number): Uint8Array[] => {
    const doc = edited(first, client, [])
    const updates: Uint8Array[] = []
    doc.on('update', (update: Uint8Array) => updates.push(update))
    for (const at of [0, 1]) texts(doc)[block]?.insert(at, '1')
    return updates
  }
  const kindAfter = (theirBlock: number): string => {
    const index = new TextIndex()
    index.addLogged(base)
    const replica = new WorkerReplica(newPlanId(), [base])
    const limits = { maxBytes: Infinity, dryRun: false, barredClients: [] }
    const [[start = base, update = base], unread] = [typed(4, 0), typed(5, theirBlock)]
    for (const one of [start, ...unread]) replica.validate({ ...limits, update: one }, index)
    return index.validate({
      ...limits,
      update,
      sender: { client: 4, isBacklog: false, vector: null, unread },
    }).kind
  }
  expect([kindAfter(1), kindAfter(0)]).toEqual(['applied', 'compared'])
})
