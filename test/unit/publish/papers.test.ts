import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { readRecordState } from '../../../server/plans/recordState.ts'
import { codeOf } from '../../../shared/adoption/code.ts'
import { writeDocx } from '../../../shared/export/docx/writeDocx.ts'
import { type PaperKind, paperKinds, type PaperSource, renderPaper } from '../../../shared/papers/papers.ts'
import { adopt, closeBallot, identify, openBallot, UNANIMOUS, vote } from '../../harness/adoption.ts'
import { TestApp } from '../../harness/testApp.ts'

const DRAFT: PaperSource = {
  lang: 'zh-Hans',
  title: '工作计划',
  committee: '校工会',
  meeting: '',
  names: ['王敏', '李文'],
  fingerprint: 'ab'.repeat(32),
  round: null,
  key: null,
}

async function text(kind: PaperKind, source: Partial<PaperSource> = {}): Promise<string> {
  const buffer = Buffer.from(await writeDocx(renderPaper(kind, { ...DRAFT, ...source })))
  return (await mammoth.extractRawText({ buffer })).value
}

async function committee() {
  const app = new TestApp()
  const people = await app.committee()
  return {
    ...people,
    latest: async () => (await readRecordState(app.store, people.plan)).rounds.at(-1) ?? null,
  }
}

test('before the meeting, the papers carry the code and leave the result blank', async () => {
  expect(await text('attendance')).toMatch(/应到人数：2.*王敏.*李文/su)
  for (const kind of ['ballot', 'minutes', 'resolution'] as const)
    expect(await text(kind)).toContain(codeOf(DRAFT.fingerprint))
  expect(await text('minutes')).toContain('表决结果：____')
  expect(await text('resolution')).toContain('（草案）')
  expect(await text('resolution', { lang: 'en' })).toContain('(Draft)')
})

test('minutes of a named vote list the votes once it has closed', async () => {
  const { chair, member, delegate, reader, plan, latest } = await committee()
  const ballot = await openBallot(chair, plan, [chair, member, delegate, reader])
  for (const voter of [chair, member]) await vote(voter, ballot, 'yes')
  await vote(chair, ballot, 'yes', { voter: (await identify(delegate)).id })
  expect(await text('minutes', { round: await latest() })).toContain('同意：____')
  await closeBallot(chair, ballot)
  const source = { round: await latest(), key: '0123456789abcdef'.repeat(4) }
  const minutes = (await text('minutes', source)).replace(/\s/gu, '')
  for (const part of [
    '2026年1月8日',
    '应到4人，实到3人',
    '同意：王敏、李文、陈静（电话表决',
    '未投票：赵强',
    '表决结果：通过',
    source.key,
  ])
    expect(minutes).toContain(part)
  expect(await text('resolution', source)).not.toMatch(/草案|合法有效/u)
})

test('a failed vote has minutes and no resolution', async () => {
  const { chair, plan, latest } = await committee()
  await adopt(chair, plan, {
    tally: { ...UNANIMOUS, yes: 2, no: 3, observers: ['孙校长'], note: '预算偏高' },
  })
  const round = await latest()
  expect(await text('minutes', { round })).toMatch(/孙校长.*预算偏高.*反对3票.*表决结果：未通过/su)
  expect(paperKinds(round)).not.toContain('resolution')
})
