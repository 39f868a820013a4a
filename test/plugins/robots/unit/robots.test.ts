import type { ServerResponse } from 'node:http'
import { expect, test } from 'vitest'
import { readConfig } from '../../../../server/lib/config.ts'
import { serviceOf, SERVICES } from '../../../../server/plugins/robots/services.ts'
import { RobotService } from '#shared/record/reminders/robot.ts'
import { inert } from '#shared/record/reminders/text.ts'
import { adopt } from '../../../harness/adoption.ts'
import { MockRobot, ROBOT_SECRET, ROBOT_TOKEN } from '../../../harness/mockRobot.ts'
import { beijing, openOffice, PLAN } from './office.ts'

test.each([
  ['https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=k', 'wecom'],
  ['https://OAPI.dingtalk.com:443/robot/send?access_token=t', 'dingtalk'],
  ['https://open.feishu.cn/open-apis/bot/v2/hook/a-b', 'feishu'],
  ['http://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=k', null],
  ['https://qyapi.weixin.qq.com:8443/cgi-bin/webhook/send?key=k', null],
  ['https://qyapi.weixin.qq.com.example.org/cgi-bin/webhook/send?key=k', null],
  ['https://qyapi.weixin.qq.com@example.org/cgi-bin/webhook/send?key=k', null],
  ['https://me@qyapi.weixin.qq.com/cgi-bin/webhook/send?key=k', null],
  ['https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=', null],
  ['https://open.feishu.cn/robot/send?access_token=t', null],
  ['https://open.feishu.cn/open-apis/bot/v2/hook/../../other', null],
  ['http://127.0.0.1/robot/send?access_token=t', null],
  ['机器人', null],
])('[O7] the address %s belongs to %s', (address, service) => {
  expect(serviceOf(address)).toBe(service)
})

test('[O7] the operator may list other hosts', () => {
  const { robotOrigins } = readConfig({ GONGNI_ROBOT_HOSTS: 'chat.example.org, http://gateway.test:81/' }, [])
  const origins = ['https://chat.example.org', 'http://chat.example.org', 'http://gateway.test:81']
  const services = origins.map((origin) => serviceOf(`${origin}/robot/send?access_token=t`, robotOrigins))
  expect(services).toEqual(['dingtalk', null, 'dingtalk'])
  expect(() => readConfig({ GONGNI_ROBOT_HOSTS: 'ftp://x' }, [])).toThrow(/GONGNI_ROBOT_HOSTS/)
})

test('signatures match known vectors', () => {
  const message = { id: '', text: '' }
  const url = new URL('https://robot.invalid/?sign=old')
  SERVICES.dingtalk.request(url, message, 'SECtest', 1_700_000_000_000)
  expect(url.search).toBe('?sign=aZLLrriXgn05YbwaGR7knYsLeJADjr9NwLaNNKpxh4g%3D&timestamp=1700000000000')
  expect(SERVICES.feishu.request(url, message, 'SECtest', 1_700_000_000_999)).toMatchObject({
    timestamp: '1700000000',
    sign: 'G7XpBpG8NgG02fJOAhX6FRAObIljmFoxVReo8I62pEk=',
  })
})

test.each([
  ['<at user_id="all">所有人</at>', '＜at user_id="all"＞所有人＜/at＞'],
  ['@所有人 @all', '＠所有人 ＠all'],
  ['**急** [点我](x) &lt;', '＊＊急＊＊ ［点我］(x) ＆lt;'],
  ['一\n\n【通知】\u202e二', '一 【通知】二'],
  ['😀'.repeat(61), `${'😀'.repeat(60)}…`],
])('a user’s text %j cannot mention or format', (text, expected) => {
  expect(inert(text)).toBe(expected)
})

test.each(RobotService.options)('%s: many long reminders stay within its size and rate', async (service) => {
  const { chair, robot, consult, runUntil } = await openOffice(service)
  const items = Array.from({ length: 30 }, (_, n) => `${n + 1}、举办第${n + 1}场${'𠮷'.repeat(70)}活动。`)
  await adopt(
    chair,
    await chair.plan(`工会2026年工作计划\n一月份：\n${items.join('\n')}\n二月份：\n1、座谈。`),
  )
  for (let n = 0; n < 8; n += 1)
    await consult(await chair.plan(PLAN.replace('工会', `工会${'𠮷'.repeat(20)}`)), '01-15')
  const texts = await runUntil('01-08 10:02')
  expect(robot.refusals).toEqual([])
  expect(texts.length).toBeLessThan(6)
  expect(texts.join().match(/正在征求意见/g)).toHaveLength(8)
  expect(texts.join()).toMatch(/另有\d+项/)
})

test('a robot is kept only once a test message arrives, and its address is never shown again', async () => {
  const { app, chair, robot, connect, status, inbox } = await openOffice(null)
  const settings = robot.settings('dingtalk')
  expect(await connect({ address: 'hello' })).toEqual({ reason: 'address', code: null })
  expect(await connect({ ...settings, secret: 'SECwrong' })).toEqual({ reason: 'security', code: 310_000 })
  expect(await connect({ ...settings, address: `${settings.address}x` })).toEqual({
    reason: 'gone',
    code: 300_005,
  })
  expect(await status()).toBeNull()
  expect(await connect({ address: ` ${settings.address}\n`, secret: ROBOT_SECRET })).toBeNull()
  const answers = [await chair.send('GET', '/robot'), await inbox(), app.db.all('SELECT * FROM journal')]
  expect(JSON.stringify(answers)).not.toMatch(new RegExp(`${ROBOT_TOKEN}|${ROBOT_SECRET}`))
  expect(await connect({})).toBeNull()
  expect((await chair.send('PUT', '/robot', {})).said).toBe('429 too-many')
  await chair.send('DELETE', '/robot')
  expect(await status()).toBeNull()
})

test('[O7] a redirect is not followed, and a host taken off the list is not called', async () => {
  const { app, robot, connect } = await openOffice()
  const other = await new MockRobot().start()
  robot.script.push((response) =>
    response.writeHead(307, { location: other.settings('wecom').address }).end(),
  )
  expect(await connect({})).toEqual({ reason: 'refused', code: 307 })
  app.deps.robotOrigins = []
  expect(await connect({})).toEqual({ reason: 'address', code: null })
  expect([robot.requests, other.requests]).toEqual([2, 0])
})

test('temporary errors are retried with backoff, and shown to the chair once they last', async () => {
  const { robot, plan, consult, runUntil, inbox } = await openOffice()
  robot.script.push(
    45_009,
    (response: ServerResponse) => response.writeHead(502).end(),
    (response: ServerResponse) => response.end('<html>请先登录校园网</html>'),
    -1,
    (response: ServerResponse) => response.destroy(),
  )
  await consult(plan, '01-15')
  // After 20 s, and then 30, 60 and 120 s later.
  await runUntil('01-08 10:07')
  expect([robot.script.length, (await inbox()).failure]).toEqual([1, null])
  expect(await runUntil('01-08 10:15')).toEqual([])
  expect((await inbox()).failure).toEqual({ reason: 'unreachable', code: null })
  expect(await runUntil('01-08 12:00')).toHaveLength(1)
  expect((await inbox()).failure).toBeNull()
})

test('a permanent error is shown and not retried, until the chair has mended the robot', async () => {
  const { robot, plan, consult, connect, runUntil, inbox, status } = await openOffice()
  robot.script.push(93_000)
  await consult(plan, '01-15')
  expect(await runUntil('01-10 12:00')).toEqual([])
  const failure = { reason: 'gone', code: 93_000 }
  expect(await inbox()).toMatchObject({ failure, reminders: [{ isSent: false }] })
  expect(await status()).toMatchObject({ failure, waiting: 0 })
  await connect(robot.settings('feishu'))
  expect(await runUntil('01-10 12:01')).toEqual([
    expect.stringMatching('测试消息'),
    expect.stringMatching('征求意见'),
  ])
  expect(await status()).toMatchObject({ service: 'feishu', failure: null })
})

test('an idle robot looks at the plans once a day, and wakes after a clock that was ahead', async () => {
  const { app, chair, plan, runUntil } = await openOffice()
  await adopt(chair, plan)
  await runUntil('01-08 12:00')
  expect(await app.store.robots.wakeTimes()).toMatchObject([{ at: beijing('01-09 08:05') }])
  app.clock = beijing('12-20 12:00')
  await runUntil('12-20 12:01')
  app.clock = beijing('02-01 09:00')
  expect(await runUntil('02-01 09:01')).toEqual([expect.stringMatching('2月工作提醒')])
})
