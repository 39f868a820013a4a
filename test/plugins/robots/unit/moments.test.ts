import { expect, test } from 'vitest'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { inviteApi } from '#shared/wire/routes/invites.ts'
import { adopt, closeBallot, openBallot, post, vote, withdraw } from '../../../harness/adoption.ts'
import { beijing, openOffice, PLAN, URL } from './office.ts'

const HEAD = '共拟提醒\n【青杨路小学工会】'
const TITLE = '《青杨路小学工会2026年工作计划》'
const having = (text: string): unknown => expect.stringContaining(text)

test('a consultation is announced with its link, and again on the morning of its last day', async () => {
  const { chair, plan, consult, runUntil, inbox } = await openOffice()
  await chair.comment(plan, '一条意见')
  await consult(plan, '01-15')
  const { link } = (await chair.send('POST', `/plans/${plan}/consultation-link`)).as(
    inviteApi.consultation.response,
  )
  const [opening] = await runUntil('01-08 10:01')
  expect(opening).toBe(
    `${HEAD}现就${TITLE}征求意见，2026年1月15日截止。点开链接即可阅读、提意见，不用注册；没有意见的，请点“已阅，无意见”。\n${link}`,
  )
  expect((await inbox()).reminders).toMatchObject([
    { text: opening?.replace('共拟提醒\n', ''), isSent: true },
  ])
  expect(await runUntil('01-15 08:00')).toEqual([])
  expect(await runUntil('01-15 08:06')).toEqual([
    `${HEAD}即将截止：${TITLE}正在征求意见，请大家阅读并提出意见，2026年1月15日截止。\n${link}`,
  ])
  expect(await runUntil('01-20 12:00')).toEqual([])
  expect((await inbox()).reminders).toEqual([])
})

test('a new deadline is announced, the same one is not, and an undone start says nothing', async () => {
  const { chair, plan, consult, runUntil } = await openOffice()
  await consult(plan, '01-15')
  await post(chair, plan, { kind: 'stage', stage: 'draft' })
  expect(await runUntil('01-08 10:05')).toEqual([])
  await consult(plan, '01-15')
  expect(await runUntil('01-08 10:10')).toHaveLength(1)
  await consult(plan, '01-15')
  expect(await runUntil('01-08 10:15')).toEqual([])
  await consult(plan, '01-20')
  expect(await runUntil('01-19 12:00')).toEqual([having('1月20日截止')])
})

test('a vote: its notice, start and last call, then the adoption with the month’s work in one message', async () => {
  const { chair, plan, runUntil } = await openOffice('feishu')
  const times = { opensAt: beijing('01-09 09:00'), closesAt: beijing('01-12 17:00') }
  const ballot = await openBallot(chair, plan, [chair], times)
  expect(await runUntil('01-09 08:59')).toEqual([having('将于2026年1月9日 09:00开始表决')])
  expect(await runUntil('01-11 16:59')).toEqual([having('投票，2026年1月12日 17:00截止')])
  expect(await runUntil('01-11 17:01')).toEqual([having(`即将截止：${TITLE}正在表决`)])
  await vote(chair, ballot, 'yes')
  await closeBallot(chair, ballot, { date: '2026-01-11' })
  expect(await runUntil('01-31 20:00')).toEqual([
    `${HEAD}${TITLE}已于2026年1月11日表决通过。\n${URL}/plan/${plan}\n\n` +
      `【青杨路小学工会】${TITLE}1月工作提醒\n本月安排：\n1. 走访困难职工\n${URL}/plan/${plan}/progress`,
  ])
})

test('a last call that would fall in the night comes the evening before', async () => {
  const { chair, plan, runUntil } = await openOffice()
  await openBallot(chair, plan, [chair], { closesAt: beijing('01-09 08:00') })
  expect(await runUntil('01-08 20:00')).toHaveLength(1)
  expect(await runUntil('01-08 21:00')).toEqual([having('即将截止')])
})

test('nights are quiet in the committee’s time zone, and what has ended by the morning is not sent', async () => {
  const { chair, plan, consult, runUntil, status } = await openOffice()
  await runUntil('01-08 21:00')
  await consult(plan, '01-15')
  const ballot = await openBallot(chair, await chair.plan(PLAN), [chair])
  expect(await runUntil('01-09 07:00')).toEqual([])
  expect((await status())?.waiting).toBe(2)
  await withdraw(chair, ballot)
  await chair.send('PATCH', '/robot', { timeZone: 'Asia/Urumqi' })
  expect(await runUntil('01-09 10:00')).toEqual([])
  expect(await runUntil('01-09 10:06')).toEqual([expect.stringMatching(/^[^表]*征求意见[^表]*$/)])
  expect((await chair.send('PATCH', '/robot', { timeZone: 'Mars/Base' })).said).toBe('400 malformed')
})

test('each month lists its open rows under their current titles, without hidden rows or notes', async () => {
  const { app, chair, plan, runUntil } = await openOffice('dingtalk')
  await adopt(chair, plan)
  const [visit = '', riddles = '', files = ''] =
    (await loadProgress(app.store, plan))?.rows.map(({ key }) => key) ?? []
  await post(chair, plan, { kind: 'row-hidden', row: files, hidden: true })
  await post(chair, plan, { kind: 'row-renamed', row: riddles, title: '灯谜会 <@all>' })
  const content = { work: visit, date: '2026-01-08', status: 'under-way', note: '某老师家中困难' } as const
  await post(chair, plan, { kind: 'progress-reported', content })
  await runUntil('02-01 08:00')
  expect(await runUntil('02-28 20:00')).toEqual([
    `${HEAD}${TITLE}2月工作提醒\n本月安排：\n1. 灯谜会 ＜＠all＞\n此前待完成或待填报：\n1. 走访困难职工（1月）\n${URL}/plan/${plan}/progress`,
  ])
})

test('after the server was off, only what is still current is sent', async () => {
  const { app, chair, plan, consult, runUntil } = await openOffice()
  await adopt(chair, plan)
  await consult(await chair.plan(PLAN), '03-03')
  app.clock = beijing('03-03 09:00')
  const [message, ...others] = await runUntil('03-03 20:00')
  expect(message?.match(/\d月工作提醒|表决通过|即将截止|正在征求/g)).toEqual([
    '3月工作提醒',
    '即将截止',
    '正在征求',
  ])
  expect(others).toEqual([])
})

test('a plan whose period is over is no longer brought up', async () => {
  const { chair, runUntil } = await openOffice()
  await adopt(chair, await chair.plan(PLAN.replace('2026', '2025')))
  expect(await runUntil('02-02 12:00')).toEqual([expect.not.stringContaining('工作提醒')])
})

test('an adoption that a correction has made void is not announced, nor is its work', async () => {
  const { chair, plan, runUntil } = await openOffice()
  const { round, fingerprint } = await adopt(chair, plan)
  const changes = { yes: 1, no: 4 }
  await post(chair, plan, {
    kind: 'meeting-corrected',
    round,
    fingerprint,
    changes,
    on: '2026-01-08',
    reason: '票数写反了',
  })
  expect(await runUntil('02-02 12:00')).toEqual([])
})

test('an adopted amendment takes the place of its original’s message', async () => {
  const { chair, plan, inbox } = await openOffice(null)
  const announced = async () =>
    (await inbox()).reminders.filter(({ key }) => key.endsWith('adopted')).map(({ text }) => text)
  await adopt(chair, plan)
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  expect(await announced()).toEqual([having(plan)])
  await adopt(chair, amendment)
  expect(await announced()).toEqual([having(amendment)])
})

test('a new robot posts nothing that happened before it', async () => {
  const { app, robot, chair, plan, consult, connect, runUntil, inbox } = await openOffice(null)
  await adopt(chair, plan)
  await consult(await chair.plan(PLAN), '01-20')
  app.clock += 1000
  await connect(robot.settings('wecom'))
  expect(await runUntil('01-10 12:00')).toEqual([having('测试消息')])
  expect((await inbox()).reminders.map(({ isSent }) => isSent)).toEqual([false, false, false])
})

test('without a robot the chair gets the messages in her language, and no link that only her computer opens', async () => {
  const { app, chair, plan, sender, inbox } = await openOffice(null, 'http://127.0.0.1:9200')
  await openBallot(chair, plan, [chair], { closesAt: beijing('01-12 17:00') })
  const [reminder] = (await inbox('?lang=en&timeZone=Europe/London')).reminders
  expect(reminder?.text).toMatch(
    /^青杨路小学工会: Voting on “.+” is open\..* by January 12, 2026 at 9:00\sAM\.$/,
  )
  expect(await sender.run()).toBe(Infinity)
  const member = await app.join(chair, 'member', '李文')
  for (const path of ['/reminders', '/robot'])
    expect((await member.send('GET', path)).said).toBe('403 not-allowed')
})
