/** A writer's answer stands against everybody else, and the report says what it was. */
import { expect, test } from 'vitest'
import { buildReport } from '#shared/documents/export/discussion.ts'
import { EventId } from '#shared/plan/ids.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { knownEvents, type PlanEventBody } from '#shared/record/events.ts'
import { reducePending, replay } from '#shared/record/reduce.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads } from '#shared/record/threads.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { adopt, identify, post } from '../../harness/adoption.ts'
import { importDoc } from '../../harness/exporting.ts'
import { ANCHOR, newId } from '../../harness/testApp.ts'
import { committee } from '../adoption/committee.ts'
import { until } from '../people/guests.ts'

const SUGGESTION = {
  kind: 'comment',
  anchor: { ...ANCHOR, from: '', to: '', quote: '1500元' },
  text: '张三家里困难',
  suggestion: '1800元',
  guests: true,
} as const

const ANSWERS = {
  'a decision': (thread) => ({
    kind: 'comments-answered',
    threads: [thread],
    decision: 'rejected',
    text: '维持原数',
  }),
  Accept: (thread) => ({ kind: 'suggestion-accepted', thread }),
  Decline: (thread) => ({ kind: 'resolve', thread }),
} satisfies Record<string, (thread: EventId) => PlanEventBody>
const PRINTED = [
  ['a decision', '不采纳', '维持原数'],
  ['Accept', '采纳', ''],
  ['Decline', '不采纳', ''],
] as const

const byline = () => ({ author: '陈静', date: new Date(0) })

function reportOf({ threads, consultation }: PlanState) {
  const doc = importDoc('工会工作计划\n')
  return buildReport(doc, renderDocument(doc), { threads: listThreads(threads), byline, consultation })
}

async function withSuggestion() {
  const all = await committee()
  const { app, delegate, plan } = all
  return {
    ...all,
    thread: (await post(delegate, plan, SUGGESTION)).id,
    /** The same for a device that saw the erased words, and for one that never did. */
    report: async () => {
      const seen = reportOf(await readRecordState(app.store, plan))
      expect(reportOf(replay(knownEvents(await app.store.journal.all(planScope(plan)))))).toEqual(seen)
      return seen
    },
  }
}

test.each(PRINTED)(
  '[J14] after %s and a consultation, its author can only reply',
  async (name, outcome, reason) => {
    const { chair, delegate, plan, thread, report, expectRefusal } = await withSuggestion()
    await post(chair, plan, ANSWERS[name](thread))
    await post(chair, plan, until('2026-01-10'))
    for (const kind of ['reopen', 'resolve'] as const)
      await expectRefusal('not-allowed', () => post(delegate, plan, { kind, thread }))
    await expectRefusal('not-allowed', () => post(delegate, plan, ANSWERS.Accept(thread)))
    await expectRefusal('closed', () =>
      post(delegate, plan, { kind: 'comment-edited', event: thread, text: '改口' }),
    )
    expect((await report()).entries).toMatchObject([{ outcome, reason }])
    await post(delegate, plan, { kind: 'reply', thread, text: '我保留意见' })
    await adopt(chair, plan)
  },
)

test('an author withdraws and reopens an unanswered suggestion, but not after the closing date', async () => {
  const { app, chair, delegate, plan, thread, report, expectRefusal } = await withSuggestion()
  const opening = until('2026-01-10')
  await post(chair, plan, opening)
  for (const kind of ['resolve', 'reopen'] as const) await post(delegate, plan, { kind, thread })
  await post(delegate, plan, { kind: 'resolve', thread, declines: true })
  expect((await report()).entries).toMatchObject([{ decision: null }])
  app.clock = opening.deadline.closesAt
  await expectRefusal('consultation-closed', () => post(delegate, plan, { kind: 'reopen', thread }))
})

test('a writer who declines her own suggestion has declined it', async () => {
  const { chair, plan, report } = await withSuggestion()
  await post(chair, plan, ANSWERS.Decline((await post(chair, plan, SUGGESTION)).id))
  expect((await report()).total).toBe('共收到意见2条，其中不采纳1条、待答复1条。')
})

test.each(PRINTED)(
  '[J14] erasing a comment after %s leaves its row, answer and count',
  async (name, outcome, reason) => {
    const { app, chair, delegate, plan, thread, report } = await withSuggestion()
    await post(delegate, plan, { kind: 'comment-edited', event: thread, text: '张三家里很困难' })
    await post(chair, plan, ANSWERS[name](thread))
    await adopt(chair, plan)
    const { total } = await report()
    const body = { kind: 'erase', event: thread } as const
    const before = await readRecordState(app.store, plan)
    const offline = reducePending(before, (await identify(delegate)).id, [
      { id: EventId.parse(newId()), body },
    ])
    await post(delegate, plan, body)
    expect(await report()).toMatchObject({ total, rows: [[1, '', '（意见已删除）', '', outcome, reason]] })
    expect(reportOf(offline)).toEqual(await report())
    expect(JSON.stringify(await app.store.journal.all(planScope(plan)))).not.toMatch(/张三|1800元/u)
  },
)

test('a row outlasts its last reply, and no erasure adds one', async () => {
  const { chair, delegate, plan, thread, report } = await withSuggestion()
  const reply = (await post(delegate, plan, { kind: 'reply', thread, text: '补充' })).id
  const unanswered = (await post(delegate, plan, SUGGESTION)).id
  for (const event of [thread, unanswered]) await post(delegate, plan, { kind: 'erase', event })
  await post(chair, plan, ANSWERS['a decision'](thread))
  await post(delegate, plan, { kind: 'erase', event: reply })
  for (const unprinted of [{ internal: true }, { word: { author: '', origin: 'paste' } }] as const) {
    const { id } = await post(chair, plan, { ...SUGGESTION, ...unprinted })
    await post(chair, plan, ANSWERS.Accept(id))
    await post(chair, plan, { kind: 'erase', event: id })
  }
  expect((await report()).total).toBe('共收到意见1条，其中不采纳1条。')
})
