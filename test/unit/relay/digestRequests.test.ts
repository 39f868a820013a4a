import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { DigestRequests } from '../../../server/relay/sync/digestRequests.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { textOver, writerState } from '../../harness/validation.ts'

test('[W17] a digest is computed once per log position', async () => {
  const doc = new Y.Doc()
  doc.getXmlFragment(BODY).insert(0, [paragraphOf('指导思想')])
  const text = textOver([Y.encodeStateAsUpdate(doc)])
  const digest = vi.spyOn(text, 'digest')
  const digests = new DigestRequests()
  const send = vi.fn<() => void>()
  const batch = (): Promise<void> => {
    for (const letter of 'abc') {
      const state = writerState(letter)
      digests.request({ ...state, connection: { ...state.connection, send } })
    }
    digests.beginBatch()
    return digests.respond(text)
  }
  await batch()
  await batch()
  expect([send.mock.calls.length, digest.mock.calls.length]).toEqual([6, 1])
  text.committed(2)
  await batch()
  expect([send.mock.calls.length, digest.mock.calls.length]).toEqual([9, 2])
})
