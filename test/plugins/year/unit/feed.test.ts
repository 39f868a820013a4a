import ICAL from 'ical.js'
import { expect, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { calendarApi } from '#shared/plugins/year/routes/calendars.ts'
import { adopt, post } from '../../../harness/adoption.ts'
import { loadBaseline, loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { reported, workKeys, YEAR_PLAN } from '../../../harness/progress.ts'
import { addCommittee } from '../../../unit/committees/tenant.ts'
import { TestApp, type Visitor } from '../../../harness/testApp.ts'

async function subscribe(visitor: Visitor, plan?: PlanId) {
  const path = plan ? `/plans/${plan}/calendar` : '/me/calendar'
  const { url } = (await visitor.send('POST', path)).as(calendarApi.create.response)
  const get = async (etag = '') => visitor.app.hono.request(url, { headers: { 'if-none-match': etag } }, {})
  return {
    url,
    path,
    status: async (etag?: string) => (await get(etag)).status,
    etag: async () => (await get()).headers.get('etag') ?? '',
    events: async () =>
      ICAL.Component.fromString(await (await get()).text())
        .getAllSubcomponents('vevent')
        .map((component) => {
          const { uid, summary, description, startDate, endDate } = new ICAL.Event(component)
          endDate.adjust(-1, 0, 0, 0)
          const days = [...new Set([startDate.toString(), endDate.toString()])]
            .join('/')
            .replaceAll('2026-', '')
          return { uid, summary, description, days, status: component.getFirstPropertyValue('status') }
        }),
  }
}

async function setUp(text = YEAR_PLAN) {
  const app = new TestApp()
  const chair = await app.chair()
  const owner = await app.join(chair, 'member', '王芳')
  return { app, chair, owner, plan: await chair.plan(text) }
}

test('ical.js reads the plan’s dates, and events keep their ids from draft to amendment', async () => {
  const { chair, plan } = await setUp(
    `${YEAR_PLAN.replace('新建', '6月底前新建')}十月份：\n双周五下午打球\n10月中旬秋游,带A\\B两队`,
  )
  const feed = await subscribe(chair, plan)
  const draft = await feed.events()
  expect(draft.map(({ days }) => days).join(' ')).toBe(
    '01-01 04-01 07-01 10-01 03-01/03-31 05-01/05-31 09-01/09-30 10-02 10-16 10-30 10-11/10-20 06-30',
  )
  expect(draft[1]?.summary).toContain('（4月–6月）')
  expect(draft.at(-2)?.summary).toContain('秋游，带A\\B两队')
  expect(new Set(draft.map(({ uid }) => uid)).size).toBe(12)
  expect(draft[0]?.status).toBe('TENTATIVE')

  await adopt(chair, plan)
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  const etag = await feed.etag()
  await adopt(chair, amendment)
  expect(await feed.status(etag)).toBe(200)
  expect(await feed.events()).toEqual(draft.map((event) => ({ ...event, status: 'CONFIRMED' })))
  await chair.send('DELETE', `/plans/${amendment}/calendar`)
  expect(await feed.status()).toBe(404)
})

test('a daily arrangement is one recurring event, without the days that were reported on', async () => {
  const { app, chair, plan } = await setUp('2026年工会工作计划\n一、主要措施\n1、每天开放阅览室。')
  await adopt(chair, plan)
  const days = (await loadBaseline(app.store, plan))?.items[0]?.occurrences ?? []
  await post(chair, plan, reported({ work: days[2]?.key, status: 'cancelled', note: '停电' }))
  const { url, events } = await subscribe(chair, plan)
  expect(await events()).toMatchObject([{ days: '01-01' }, { days: '01-03', status: 'CANCELLED' }])
  const feed = ICAL.Component.fromString(await (await app.hono.request(url, {}, {})).text())
  expect(feed.toString()).toMatch(/UNTIL=20261231\r/u)
  const repeats = new ICAL.Event(feed.getFirstSubcomponent('vevent') ?? undefined).iterator()
  const dates: string[] = []
  for (let day = repeats.next(); day; day = repeats.next()) dates.push(day.toString())
  expect([dates.length, dates[2], dates.at(-1)]).toEqual([364, '2026-01-04', '2026-12-31'])
})

test('the ETag holds until a report changes the feed, and notes stay out of it', async () => {
  const { app, chair, plan } = await setUp()
  await adopt(chair, plan)
  const feed = await subscribe(chair, plan)
  const etag = await feed.etag()
  app.clock += 86_400_000
  expect(await feed.status(`"other", ${etag}`)).toBe(304)

  const baseline = (await loadBaseline(app.store, plan)) ?? expect.unreachable()
  const [walk, checkUp, games] = workKeys(baseline, '').slice(4)
  await post(chair, plan, reported({ work: walk, status: 'done' }))
  await post(chair, plan, reported({ work: checkUp, status: 'postponed', until: '2026-06-18', note: '住院' }))
  await post(chair, plan, reported({ work: games, status: 'cancelled', note: '住院' }))
  expect(await feed.status(etag)).toBe(200)
  const events = await feed.events()
  expect(events.slice(4)).toMatchObject([
    { summary: expect.stringMatching(/^已完成：/u) },
    { days: '06-18' },
    { status: 'CANCELLED' },
  ])
  expect(JSON.stringify(events)).not.toContain('住院')
})

test('work postponed without a date stays at its planned time, as tentative', async () => {
  const { app, chair, plan } = await setUp()
  await adopt(chair, plan)
  const [work] = workKeys((await loadBaseline(app.store, plan)) ?? expect.unreachable(), '健步走')
  await post(chair, plan, reported({ work, status: 'postponed', note: '下雨' }))
  expect((await (await subscribe(chair, plan)).events())[4]).toMatchObject({
    summary: expect.stringMatching(/^已延期（未定时间）：.*健步走/u),
    days: '03-01/03-31',
    status: 'TENTATIVE',
  })
})

test('a personal feed has one’s own work in the committee’s adopted plans', async () => {
  const { app, chair, owner, plan } = await setUp()
  const neighbour = await addCommittee(app, '邻校工会')
  await adopt(neighbour, await neighbour.plan(YEAR_PLAN))
  const feed = await subscribe(owner)
  expect(await feed.events()).toEqual([])
  const etag = await feed.etag()
  for (const id of [plan, await chair.plan(YEAR_PLAN.replace('五月', '六月'))]) await adopt(chair, id)
  expect(await feed.status(etag)).toBe(200)
  expect((await feed.events()).map(({ days }) => days).sort()).toEqual(['05-01/05-31', '06-01/06-30'])
})

test('a secret is not stored, and resetting or revoking one link leaves the others', async () => {
  const { app, chair, owner, plan } = await setUp()
  const personal = await subscribe(owner)
  const feeds = [personal, await subscribe(owner, plan), await subscribe(owner, plan), await subscribe(chair)]
  const stored = JSON.stringify(app.db.all('SELECT * FROM calendar_feeds'))
  for (const { url } of feeds) expect(stored).not.toContain(url.split('/').at(-2))
  expect((await owner.send('GET', personal.path)).body).toEqual({ createdAt: app.clock })
  await owner.send('DELETE', personal.path)
  expect((await owner.send('GET', personal.path)).body).toBeNull()
  expect(await Promise.all(feeds.map(({ status }) => status()))).toEqual([404, 404, 200, 200])
})

test.each([
  ['the owner is removed', 'DELETE', '/members/:user', undefined],
  ['a device is signed out', 'DELETE', '/members/:user/devices/:device', undefined],
  ['all devices are signed out', 'POST', '/members/:user/logins', { endOthers: true }],
  ['the owner no longer sees drafts', 'PATCH', '/members/:user', { role: 'reader' }],
  ['the plan is deleted', 'DELETE', '/plans/:plan', undefined],
])('a feed ends when %s', async (_name, method, path, body) => {
  const { app, chair, owner, plan } = await setUp()
  const { id } = (await owner.me()).user
  await chair.send('PATCH', '/access', { users: [id], allPlans: false })
  const [device = ''] = await app.store.sessions.idsOf(id)
  const feed = await subscribe(owner, plan)
  const etag = await feed.etag()
  expect(await feed.status(etag)).toBe(304)
  await chair.send(method, path.replace(':user', id).replace(':device', device).replace(':plan', plan), body)
  expect([await feed.status(), await feed.status(etag)]).toEqual([404, 404])
})

test('a removed member’s link stays revoked when they join again', async () => {
  const { app, chair, owner } = await setUp()
  const { user } = await owner.me()
  const feed = await subscribe(owner)
  await chair.send('DELETE', `/members/${user.id}`)
  await owner.send('POST', '/join', { token: (await app.invite(chair, 'member')).token, name: user.name })
  expect([(await owner.me()).user, await feed.status()]).toEqual([user, 404])
})

test('a downloaded calendar needs no subscription, leaves an existing one alone, and ends with the session', async () => {
  const { app, chair, owner, plan } = await setUp()
  await adopt(chair, plan)
  const linkFor = async (path: string) =>
    (await owner.send('POST', `${path}/downloads`)).as(calendarApi.createDownload.response).path
  const get = (path: string) => app.hono.request(path, {}, {})
  const [whole, own] = [await linkFor(`/plans/${plan}/calendar`), await linkFor('/me/calendar')]
  expect(await (await get(whole)).text()).toContain('健步走')
  const mine = await (await get(own)).text()
  expect([mine.includes('体检'), mine.includes('健步走')]).toEqual([true, false])
  expect(app.db.all('SELECT * FROM calendar_feeds')).toEqual([])

  const feed = await subscribe(owner, plan)
  await get(await linkFor(feed.path))
  expect(await feed.status()).toBe(200)
  expect((await get(`${whole}x`)).status).toBe(404)
  await owner.send('POST', '/logout')
  expect((await get(whole)).status).toBe(404)
})

test('a member keeps her work when her name is corrected, until somebody else takes the old name', async () => {
  const { app, chair, owner, plan } = await setUp()
  await adopt(chair, plan)
  const { id } = (await owner.me()).user
  const feed = await subscribe(owner)
  const before = await feed.events()
  expect(before).toMatchObject([{ description: expect.stringContaining('王芳') }])
  for (const name of ['王方', '汪芳']) {
    await chair.send('PUT', `/members/${id}/name`, { name })
    expect(await feed.events()).toEqual(before)
  }
  const owners = async () => (await loadProgress(app.store, plan))?.rows.flatMap((row) => row.owners)
  expect(await owners()).toEqual([{ name: '王芳', user: id }])

  const namesake = await app.join(chair, 'member', '王芳')
  expect(await feed.events()).toEqual([])
  expect(await owners()).toEqual([{ name: '王芳', user: (await namesake.me()).user.id }])
})
