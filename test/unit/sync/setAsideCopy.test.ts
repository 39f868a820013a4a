import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { LocalCopy } from '../../../client/sync/storage/localCopy.ts'
import { settledRow, updatesOfRows } from '../../../client/sync/storage/rows.ts'
import { setAsideInMemory } from '../../../client/sync/storage/setAside.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'

test.each([
  ['keeps the acknowledged text', false, ['31']],
  ['keeps no text that has half of an edit whose acknowledgement was lost', true, []],
])('[L3] a copy that is set aside %s', (_title, hasArrived, kept) => {
  const relay = new Y.Doc()
  relay.getText().insert(0, '31')
  const first = Y.encodeStateAsUpdate(relay)
  const doc = docOf(first)
  const copy = new LocalCopy({ generation: 1, standing: null }, [settledRow(first)])
  doc.getText().applyDelta([{ delete: 1 }, { insert: '4' }])
  const update = Y.encodeStateAsUpdate(doc, Y.encodeStateVector(relay))
  copy.add({ key: 'own', update, pending: true, places: [] })
  if (hasArrived) Y.applyUpdate(relay, update)
  copy.add(settledRow(Y.encodeStateAsUpdate(relay, Y.encodeStateVector(doc))))

  const { next } = setAsideInMemory({ copy, doc }, 'plan-frozen')
  expect(updatesOfRows(next.rows()).map((state) => docOf(state).getText().toJSON())).toEqual(kept)
})
