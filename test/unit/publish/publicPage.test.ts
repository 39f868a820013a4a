import { expect, test } from 'vitest'
import { routeOf } from '../../../client/sw/rules.ts'
import { makeApp } from '../../../server/http/app.ts'
import { readConfig } from '../../../server/lib/config.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import { adopt, post } from '../../harness/adoption.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

const PUBLISH = { kind: 'published', closesAt: Date.parse('2026-01-24T00:00+08:00'), utcOffset: 480 } as const
const OBJECTION = { kind: 'objection', text: '经费不足' } as const

const addressOf = async (user: Visitor, plan: string): Promise<string> =>
  (await user.send('GET', `/plans/${plan}/publication`)).as(publishingApi.address.response).url ?? ''

async function published() {
  const app = new TestApp()
  const people = await app.committee()
  const { chair, reader, plan } = people
  await expect(post(chair, plan, PUBLISH)).rejects.toThrow('not-allowed')
  const { fingerprint } = await adopt(chair, plan)
  await expect(post(reader, plan, OBJECTION)).rejects.toThrow('closed')
  await post(chair, plan, PUBLISH)
  const url = await addressOf(reader, plan)
  return { ...people, app, fingerprint, url, html: async () => (await app.hono.request(url)).text() }
}

test('the page shows text, code, period and totals without a login, and names nobody', async () => {
  const { app, reader, plan, url, html, fingerprint } = await published()
  await post(reader, plan, OBJECTION)
  for (const text of [
    '兴趣小组6个',
    checkCodeOf(fingerprint),
    '2026年1月8日至2026年1月23日',
    '同意5票',
    '公示中',
  ])
    expect(await html()).toContain(text)
  expect(await html()).toMatch(
    /<h1>公示<\/h1>.*公示期.*联系人：青杨路小学工会.*兴趣小组6个.*同意5票.*校验码/su,
  )
  expect(await html()).not.toMatch(/须|<script|王敏|赵强|经费不足/u)
  expect((await app.hono.request(url)).headers.get('cache-control')).toBe('no-store')
  expect(routeOf({ method: 'GET', url, mode: 'navigate' }, app.url)).toBe('pass')
  expect(JSON.stringify((await reader.send('GET', `/plans/${plan}/events`)).body)).not.toContain(
    url.slice(-22),
  )
})

test('an extension keeps the address, and a revoked address never works again', async () => {
  const { app, chair, member, plan, url, html } = await published()
  const status = async (address: string) => (await app.hono.request(address)).status
  for (const wrong of [url.slice(0, -1), `/public/${plan}`, '/public/a/b'])
    expect(await status(wrong)).toBe(404)
  for (const body of [PUBLISH, { kind: 'unpublished' } as const])
    await expect(post(member, plan, body)).rejects.toThrow('not-allowed')
  for (const closesAt of [PUBLISH.closesAt - 1, PUBLISH.closesAt * 2])
    await expect(post(chair, plan, { ...PUBLISH, closesAt })).rejects.toThrow('date-invalid')
  await post(chair, plan, { ...PUBLISH, closesAt: PUBLISH.closesAt + 86_400_000, contact: '周琳 5550123' })
  expect(await html()).toMatch(/至2026年1月24日.*联系人：周琳 5550123/u)
  await post(chair, plan, { kind: 'unpublished' })
  expect([await status(url), await addressOf(chair, plan)]).toEqual([404, ''])
  await post(chair, plan, PUBLISH)
  expect([await status(url), await status(await addressOf(chair, plan))]).toEqual([404, 200])
})

test('objections close with the period; the chair answers and the author can withdraw', async () => {
  const { app, chair, member, reader, plan, html } = await published()
  const objections = async () => [...(await readRecordState(app.store, plan)).publicity.objections.values()]
  await expect(post(new Visitor(app), plan, OBJECTION)).rejects.toThrow('signed-out')
  app.clock = PUBLISH.closesAt - 1
  const { id } = await post(reader, plan, OBJECTION)
  expect(await html()).toContain('公示中')
  app.clock += 1
  await expect(post(reader, plan, OBJECTION)).rejects.toThrow('closed')
  expect(await html()).toContain('公示期已结束')
  const answer = { kind: 'objection-answered', objection: id, text: '已追加' } as const
  await expect(post(member, plan, answer)).rejects.toThrow('not-allowed')
  await post(chair, plan, answer)
  expect(await objections()).toMatchObject([{ text: '经费不足', answer: '已追加' }])
  await expect(post(member, plan, { kind: 'erase', event: id })).rejects.toThrow('not-allowed')
  await post(reader, plan, { kind: 'erase', event: id })
  expect(await objections()).toEqual([])
})

test('the page says when an amendment has been adopted', async () => {
  const { chair, plan, html } = await published()
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  expect(await html()).not.toContain('已经修订')
  await adopt(chair, amendment)
  expect(await html()).toContain('已经修订')
})

test('markup in any field stays text', async () => {
  const markup = '</title><script>x</script>'
  const app = new TestApp()
  const chair = new Visitor(app)
  const token = await app.store.startLinks.create(app.clock)
  await chair.send('POST', '/start', { token, committee: markup, chair: markup })
  const plan = await chair.plan(`${markup}工作计划\n一、${markup}\n三月份：\n1、${markup}\n`)
  await adopt(chair, plan, { meeting: markup })
  await post(chair, plan, { ...PUBLISH, contact: markup })
  const html = await (await app.hono.request(await addressOf(chair, plan))).text()
  expect(html).not.toContain('<script')
  expect(html.match(/&lt;script&gt;/gu)?.length).toBeGreaterThanOrEqual(5)
  expect(html).toContain("default-src 'none'")
})

test('an English page has the dates of its reader’s region', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan('Oakfield PTA work plan 2026\nCalendar\nJune:\n1. Summer fair\n')
  await adopt(chair, plan)
  await post(chair, plan, PUBLISH)
  const url = await addressOf(chair, plan)
  const html = async (languages: string): Promise<string> =>
    (await app.hono.request(url, { headers: { 'accept-language': languages } })).text()
  expect(await html('en-US,en;q=0.9')).toContain('January 8, 2026 to January 23, 2026')
  expect(await html('en-GB,en-US;q=0.9')).toContain('8 January 2026 to 23 January 2026')
  expect(await html('*')).toContain('8 January 2026 to 23 January 2026')
})

test('the ICP number is at the foot of the page as text, and only if it is set', async () => {
  const { app, url, html } = await published()
  expect(await html()).not.toMatch(/<footer|beian/u)
  const filed = makeApp(
    { ...app.deps, icp: readConfig({ GONGNI_ICP: ' 京ICP备1号<b>$& ' }, []).icp ?? '' },
    null,
  )
  expect(await (await filed.request(url)).text()).toContain(
    '</main><footer><a href="https://beian.miit.gov.cn/" lang="zh-Hans">京ICP备1号&lt;b&gt;$&amp;</a></footer>',
  )
  expect(() => readConfig({ GONGNI_ICP: '号'.repeat(101) }, [])).toThrow('GONGNI_ICP')
})
