import { beforeEach, expect, test } from 'vitest'
import { fileCache } from '../../../client/sync/files/fileCache.ts'
import { localWork } from '../../../client/sync/plans/localWork.ts'
import { RecordStore } from '../../../client/sync/record/recordStore.ts'
import { saveCreation, saveKnownPlan } from '../../../client/sync/storage/deviceIndex.ts'
import { moveToRejected } from '../../../client/sync/storage/rejectedRecords.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { ANCHOR, newId } from '../../harness/testApp.ts'
import { freshDevice, PLAN, stateWith } from './device.ts'

beforeEach(freshDevice)

const [title, state] = ['年度计划', stateWith('三月登山')]

const saveRow = (user: UserId, pending: boolean): Promise<void> =>
  openPlanDatabase(user, PLAN).run('readwrite', 'rows', async (tx) => {
    tx.objectStore('rows').put({ key: newId(), update: state, pending, places: [] })
  })

const WORK: Record<string, (user: UserId) => Promise<unknown>> = {
  text: (user) => saveRow(user, true),
  'a comment': (user) =>
    new RecordStore(user, PLAN).saveWaiting({
      id: EventId.parse(newId()),
      body: { kind: 'comment', anchor: ANCHOR, text: '改到四月' },
      refused: null,
      tried: false,
    }),
  'a file': (user) => fileCache(user).enqueue(PLAN, [FileHash.parse('a'.repeat(64))]),
  'a new plan': (user) =>
    saveCreation(user, { plan: PLAN, first: state, title, createdAt: 0, refused: null }),
  'edits that were set aside': (user) =>
    moveToRejected(openPlanDatabase(user, PLAN), {
      generation: 1,
      reason: 'conflict',
      at: 0,
      state,
      keys: ['k'],
      baseHolds: true,
    }),
}

test.each(Object.entries(WORK))('%s counts as work that only this browser has', async (_, addWork) => {
  const user = UserId.parse(newId())
  await saveKnownPlan(user, { plan: PLAN, title, stage: 'draft', openedAt: 0 })
  await saveRow(user, false)
  expect(await localWork([user])).toEqual([])
  await addWork(user)
  expect(await localWork([user])).toEqual([{ plan: PLAN, title, isRecordOnly: false }])
})
