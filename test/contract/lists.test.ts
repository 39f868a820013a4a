import { expect, onTestFinished, test, vi } from 'vitest'
import { pool } from '../../server/lib/workers/jobs.ts'
import { inboxApi } from '#shared/wire/routes/inbox.ts'
import { planApi, RecentPlans } from '#shared/wire/routes/plans.ts'
import { SearchResults } from '#shared/wire/routes/search.ts'
import { describeEngines } from '../harness/engines.ts'
import { ANCHOR, TestApp, Visitor } from '../harness/testApp.ts'

describeEngines((databaseUrl) => {
  test('plans and search results are paged on request only', async () => {
    const app = new TestApp(undefined, undefined, await databaseUrl())
    const chair = await app.chair()
    const create = () => {
      app.clock += 1_000
      return chair.plan()
    }
    const [oldest, middle, newest] = [await create(), await create(), await create()]
    const list = async (query: string) =>
      (await chair.send('GET', `/plans${query}`)).as(planApi.list.response).map(({ id }) => id)
    expect(await list('')).toEqual([newest, middle, oldest])
    expect(await list('?limit=1&offset=1')).toEqual([middle])
    expect((await chair.send('GET', '/plans?limit=0')).said).toBe('400 malformed')

    await app.store.plans.setStage(oldest, 'consultation')
    const { plans, unlisted } = (await chair.send('GET', '/recent-plans?limit=1')).as(RecentPlans)
    expect([plans.map(({ id }) => id), unlisted]).toEqual([[newest, oldest], [middle]])

    const search = async (paging: object) => {
      const found = (await chair.send('POST', '/search', { query: '兴趣', ...paging })).as(SearchResults)
      return [found.plans.map(({ plan }) => plan), found.hasMore]
    }
    expect(await search({})).toEqual([[newest, middle, oldest], undefined])
    expect(await search({ limit: 2 })).toEqual([[newest, middle], true])
    expect(await search({ limit: 2, offset: 1 })).toEqual([[middle, oldest], undefined])
  })

  test('the first list after a restart reads no text', async () => {
    const url = await databaseUrl()
    const app = new TestApp(undefined, undefined, url)
    const chair = await app.chair()
    const plan = await chair.plan('2027年工会工作计划\n一、工作目标\n')
    const before = (await chair.send('GET', '/plans')).body
    expect(before).toMatchObject([{ title: '2027年工会工作计划' }])

    const again = new Visitor(new TestApp(undefined, app.snapshot(), url))
    again.cookie = chair.cookie
    const jobs = vi.spyOn(pool, 'run')
    onTestFinished(() => jobs.mockRestore())
    expect((await again.send('GET', '/plans')).body).toEqual(before)
    expect(jobs).not.toHaveBeenCalled()
    expect(await app.store.planSummaries.find(plan, 2)).toBeNull()
  })

  test('pages of the inbox begin with the newest', async () => {
    const app = new TestApp(undefined, undefined, await databaseUrl())
    const { chair, member, plan } = await app.committee()
    const mentions = [(await member.me()).user.id]
    for (const text of ['甲', '乙', '丙']) {
      app.clock += 1_000
      await chair.event(plan, { kind: 'comment', anchor: ANCHOR, text, mentions })
    }
    const inbox = async (query: string) =>
      (await member.send('GET', `/inbox${query}`))
        .as(inboxApi.list.response)
        .map(({ task, authorName }) => 'text' in task && authorName + task.text)
    expect(await inbox('')).toEqual(['王敏甲', '王敏乙', '王敏丙'])
    expect(await inbox('?limit=2')).toEqual(['王敏丙', '王敏乙'])
    expect(await inbox('?limit=2&offset=2')).toEqual(['王敏甲'])
  })
})
