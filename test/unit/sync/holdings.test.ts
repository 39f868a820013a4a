import { beforeEach, expect, test } from 'vitest'
import * as Y from 'yjs'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { fileCache } from '../../../client/sync/files/fileCache.ts'
import { exportHolding, forgetPlan, unsentWork } from '../../../client/sync/holdings/holdings.ts'
import { forgetSignedOut } from '../../../client/sync/holdings/forgetSignedOut.ts'
import { readStored } from '../../../client/sync/holdings/storedText.ts'
import { unsentWords } from '../../../client/sync/holdings/unsentWords.ts'
import { kindsIn, type UnsentCounts } from '../../../client/sync/holdings/work.ts'
import { PrivateCopyStore } from '../../../client/sync/record/privateCopyStore.ts'
import { keepLost } from '../../../client/sync/record/lostStore.ts'
import { RecordStore } from '../../../client/sync/record/recordStore.ts'
import {
  clearMe,
  deleteKnownPlan,
  savedMe,
  saveMe,
  saveCreation,
  saveKnownPlan,
} from '../../../client/sync/storage/deviceIndex.ts'
import { LocalCopy } from '../../../client/sync/storage/localCopy.ts'
import { setAside } from '../../../client/sync/storage/setAside.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { Me } from '#shared/wire/api.ts'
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

const WORK: Record<keyof UnsentCounts, (user: UserId) => Promise<unknown>> = {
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

/** A member whose device has the plan's text from the epoch `before`. */
async function withSavedPlan(): Promise<UserId> {
  const me = Me.parse({
    user: { id: newId(), name: '小明' },
    committee: { id: newId(), name: '工会' },
    role: 'member',
    epoch: 'before',
    url: 'http://gongni.test',
    shareable: true,
  })
  const user = me.user.id
  await saveMe(me)
  await saveKnownPlan(user, { plan: PLAN, title, stage: 'draft', openedAt: 0 })
  await openPlanDatabase(user, PLAN).run('readwrite', 'meta', async (tx) => {
    const standing = { epoch: 'before', role: 'member', stage: 'draft' }
    tx.objectStore('meta').put({ generation: 1, standing }, 'meta')
  })
  await saveRow(user, state, false)
  return user
}

test.each(Object.entries(WORK))(
  '[L2] %s outlasts a sign-out, with the text only if it changes it',
  async (kind, addWork) => {
    const user = await withSavedPlan()
    await addWork(user)
    const before = await unsentWork([user])
    await clearMe('before')
    await forgetSignedOut()
    expect(await unsentWork([user])).toEqual(before)
    expect((await readStored(user, PLAN)).rows.length > 0).toBe(kind === 'edits' || kind === 'setAside')
  },
)

test('[L2] a sign-out keeps a text that the server may have lost in a restore', async () => {
  const user = await withSavedPlan()
  const me = (await savedMe()) ?? expect.fail('nobody is signed in')
  // The page learns of the restore only as it signs out, or it knew but has not opened the plan since.
  for (const epoch of ['before', 'after']) {
    await saveMe({ ...me, epoch })
    await clearMe('after')
    await forgetSignedOut()
    expect((await readStored(user, PLAN)).rows).toHaveLength(1)
  }
})
