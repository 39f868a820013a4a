import { expect, test } from 'vitest'
import { isShared } from '#shared/record/audience.ts'
import { knownEvents } from '#shared/record/events.ts'
import { findLost } from '#shared/record/lost.ts'
import { replay } from '#shared/record/reduce.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { releasedFile, releasedJson } from '../../harness/released.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[O5] the files of a report of 0.2 stay shared, and a device offers the body that its hash covers', async () => {
  const { store } = new TestApp(undefined, releasedFile('14b10f7', 'gongni.sqlite'))
  const events = await store.journal.all(planScope(releasedJson('14b10f7', 'expected.json').plans.adopted))
  const reports = [...replay(knownEvents(events)).progress.reports.values()].filter(
    ({ files }) => files?.length,
  )
  expect(reports.map(isShared)).toEqual([true])
  const isReport = ({ id }: { id: string }): boolean => id === reports[0]?.id
  expect(findLost(events, []).find(isReport)?.body).toEqual(events.find(isReport)?.body)
})
