import { beforeEach, expect, test } from 'vitest'
import * as Y from 'yjs'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { fileCache } from '../../../client/sync/files/fileCache.ts'
import { exportHolding, forgetPlan, unsentWork } from '../../../client/sync/holdings/holdings.ts'
import { unsentWords } from '../../../client/sync/holdings/unsentWords.ts'
import { kindsIn, type Work } from '../../../client/sync/holdings/work.ts'
import { PrivateCopyStore } from '../../../client/sync/record/privateCopyStore.ts'
import { keepLost } from '../../../client/sync/record/lostStore.ts'
import { RecordStore } from '../../../client/sync/record/recordStore.ts'
import { deleteKnownPlan, saveCreation, saveKnownPlan } from '../../../client/sync/storage/deviceIndex.ts'
import { LocalCopy } from '../../../client/sync/storage/localCopy.ts'
import { setAside } from '../../../client/sync/storage/setAside.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { ANCHOR, newId } from '../../harness/testApp.ts'
import { freshDevice, PLAN, stateWith, type } from './device.ts'

beforeEach(freshDevice)

const [title, state] = ['年度计划', stateWith('三月登山')]

const doc = docOf(state)
type(doc, '改到四月')
const edit = Y.encodeStateAsUpdate(doc, Y.encodeStateVectorFromUpdate(state))
const comment = {
  id: EventId.parse(newId()),
  body: { kind: 'comment', anchor: ANCHOR, text: '改到四月' },
} as const

const saveRow = (user: UserId, update: Uint8Array, pending: boolean): Promise<void> =>
  openPlanDatabase(user, PLAN).run('readwrite', 'rows', async (tx) => {
    tx.objectStore('rows').put({ key: newId(), update, pending, places: [] })
  })

const WORK: Record<keyof Work, (user: UserId) => Promise<unknown>> = {
  newPlan: (user) => saveCreation(user, { plan: PLAN, first: state, title, createdAt: 0, refused: null }),
  edits: (user) => saveRow(user, edit, true),
  uploads: (user) => fileCache(user).enqueue(PLAN, [FileHash.parse('a'.repeat(64))]),
  events: (user) => new RecordStore(user, PLAN).saveWaiting({ ...comment, refused: null, tried: false }),
  refused: (user) =>
    new RecordStore(user, PLAN).saveWaiting({ ...comment, refused: 'not-allowed', tried: true }),
  setAside: (user) =>
    setAside(
      openPlanDatabase(user, PLAN),
      {
        copy: new LocalCopy({ generation: 1, standing: null }, [
          { key: 'k', update: edit, pending: true, places: [] },
        ]),
        doc,
      },
      'conflict',
    ),
  suggesting: (user) => new PrivateCopyStore(user, PLAN).save({ id: 'd', base: state }, 1, edit),
  drafts: (user) => new RecordStore(user, PLAN).saveDraft({ key: 'new', text: '改到四月', anchor: null }),
  lost: (user) => keepLost(user, PLAN, [{ ...comment, author: user, at: 0 }]),
}

test.each(Object.entries(WORK))('[L10] %s is counted, exported and forgotten', async (kind, addWork) => {
  const user = UserId.parse(newId())
  await saveKnownPlan(user, { plan: PLAN, title, stage: 'draft', openedAt: 0 })
  await saveRow(user, state, false)
  expect(await unsentWork([user])).toEqual([])
  await addWork(user)
  const [holding = expect.fail('no work')] = await unsentWork([user])
  expect([holding.title, kindsIn(holding.work)]).toEqual([title, [kind]])
  if (kind !== 'newPlan' && kind !== 'uploads')
    expect(unsentWords(user, await exportHolding(user, holding)).join()).toContain('改到四月')

  // Earlier releases dropped a deleted plan from the index whatever it held.
  await deleteKnownPlan(user, PLAN)
  expect(await unsentWork([user])).toMatchObject([{ plan: PLAN, work: holding.work }])
  await forgetPlan(user, PLAN)
  expect(await unsentWork([user])).toEqual([])
})
