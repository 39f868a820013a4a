import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { WorkerReplica } from '../../server/relay/replica/replica.ts'
import { TextIndex } from '../../server/relay/validate/textIndex.ts'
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

test('[W13] a stock client’s backlog is refused exactly if a colleague replaced words in one of its blocks', () => {
  const first = new Y.Doc()
  for (let block = 0; block < BLOCKS; block++) {
    const paragraph = new Y.XmlElement('paragraph')
    paragraph.insert(0, [new Y.XmlText('经费3000元。')])
    first.getXmlFragment(BODY).push([paragraph])
  }
  fc.assert(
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
