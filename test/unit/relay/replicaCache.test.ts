import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { WorkerReplica } from '../../../server/relay/replica/replica.ts'
import { ReplicaCache } from '../../../server/relay/replica/replicaCache.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { submit, textOver } from '../../harness/validation.ts'

/** A one-paragraph text, and the updates of further edits. */
function writer(letters: number) {
  const doc = new Y.Doc()
  const body = doc.getXmlFragment(BODY)
  const paragraph = paragraphOf('x'.repeat(letters))
  const edit = (change: () => void): Uint8Array => {
    const before = Y.encodeStateVector(doc)
    change()
    return Y.encodeStateAsUpdate(doc, before)
  }
  const first = edit(() => body.insert(0, [paragraph]))
  const words = paragraph.get(0) as Y.XmlText
  return {
    first,
    type: (word: string) => edit(() => words.insert(words.length, word)),
    bold: () => edit(() => words.format(0, words.length, { bold: true })),
  }
}

const replicaOf = (letters: number) =>
  new WorkerReplica(PlanId.parse('p'.repeat(22)), [writer(letters).first])
const takeAll = (cache: ReplicaCache): boolean[] => [0, 1, 2].map((id) => cache.take(id) !== undefined)

test.each([
  { sizes: [400_000, 400_000, 1], kept: [true, true, true] },
  { sizes: [400_000, 400_000, 400_000], kept: [false, true, true] },
  { sizes: [1, 1, 5_000_000], kept: [false, false, true] },
])('evicts the oldest replicas and always keeps the newest: $sizes', ({ sizes, kept }) => {
  const cache = new ReplicaCache()
  for (const [id, size] of sizes.entries()) cache.put(id, replicaOf(size))
  expect(takeAll(cache)).toEqual(kept)
})

test('updates added to a replica count towards its size', () => {
  const cache = new ReplicaCache()
  for (const id of [0, 1, 2]) {
    const replica = replicaOf(1)
    replica.add(writer(400_000).first)
    cache.put(id, replica)
  }
  expect(takeAll(cache)).toEqual([false, true, true])
})

test('after an eviction typing needs no worker, and the next replica includes uncommitted updates', async () => {
  const [small, large] = [writer(10), writer(2_000_000)]
  const text = textOver([small.first])
  expect(await submit(text, small.type('一'))).toMatchObject({ kind: 'applied', isFast: false })
  await submit(textOver([large.first]), large.type('挤'))
  expect(await submit(text, small.type('二'))).toMatchObject({ kind: 'applied', isFast: true })
  expect(await submit(text, small.bold())).toMatchObject({ kind: 'applied', isFast: false })
})

test('typing into a block that another relay deleted leaves the fast path', async () => {
  const { first, type } = writer(10)
  const text = textOver([first])
  await submit(text, type('一'))
  const late = type('二')
  const remote = new Y.Doc()
  Y.applyUpdate(remote, first)
  remote.on('update', (update: Uint8Array) => text.applyRemote([update]))
  remote.getXmlFragment(BODY).delete(0)
  expect(await submit(text, late)).toMatchObject({ kind: 'applied', isFast: false, isLive: false })
})
