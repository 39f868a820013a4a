import { expect, test } from 'vitest'
import { SearchResults } from '#shared/wire/routes/search.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

const search = async (person: Visitor, query: string): Promise<string[]> =>
  (await person.send('POST', '/search', { query }))
    .as(SearchResults)
    .plans.flatMap(({ hits }) => hits.map(({ snippet }) => snippet.join('|')))

test('terms match mid-sentence, literally, in any width and case', async () => {
  const chair = await new TestApp().chair()
  await chair.plan(
    `组织职工学习ＷＰＳ，参加率90%。\n${'𠮷'.repeat(20)}去登山\n一、月程安排\n三月份：\n1、春游`,
  )
  expect(await search(chair, '职工')).toEqual(['组织|职工|学习ＷＰＳ，参加率90%。'])
  expect(await search(chair, '組織　wps')).toEqual(['|组织|职工学习|ＷＰＳ|，参加率90%。'])
  expect(await search(chair, '%')).toEqual(['组织职工学习ＷＰＳ，参加率90|%|。'])
  expect(await search(chair, '登山')).toEqual([`…${'𠮷'.repeat(8)}去|登山|`])
  expect(await search(chair, '三月')).toEqual(['|三月|份：\n1、春游'])
  expect(await search(chair, '职工 春游')).toHaveLength(2)
  for (const query of ['职工 秋游', '.*', '(']) expect(await search(chair, query)).toEqual([])
  for (const query of [' ', '长'.repeat(101)])
    expect((await chair.send('POST', '/search', { query })).said).toBe('400 malformed')
})

test('padding inside a name and the script are ignored', async () => {
  const chair = await new TestApp().chair()
  await chair.plan('聯絡人\u3000陳\u3000靜，負責籌辦書畫展與龍舟賽計畫。')
  expect(await search(chair, '陈静')).toEqual(['聯絡人\u3000|陳\u3000靜|，負責籌辦書畫展與龍舟賽計畫。'])
  for (const query of ['书画展', '联络', '龙舟赛计划']) expect(await search(chair, query)).toHaveLength(1)
})

test('comments are found as last edited, and not after erasure', async () => {
  const { chair, plan } = await new TestApp().committee()
  const event = await chair.comment(plan, '活动经费不够')
  expect(await search(chair, '经费')).toEqual(['活动|经费|不够'])
  await chair.event(plan, { kind: 'comment-edited', event, text: '经费够了' })
  await chair.event(plan, { kind: 'reply', thread: event, text: '追加经费' })
  expect(await search(chair, '经费')).toEqual(['|经费|够了', '追加|经费|'])
  await chair.event(plan, { kind: 'erase', event })
  expect(await search(chair, '经费')).toEqual(['追加|经费|'])
})

test('unshared and deleted plans are not searched', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const shared = await chair.plan('公开的经费')
  await chair.plan('内部的经费')
  const reader = new Visitor(app)
  await reader.send('POST', '/join', {
    token: (await app.invite(chair, 'reader', shared)).token,
    name: '赵强',
  })
  expect(await search(chair, '经费')).toHaveLength(2)
  expect(await search(reader, '经费')).toEqual(['公开的|经费|'])
  await chair.send('DELETE', `/plans/${shared}`)
  expect(await search(chair, '经费')).toEqual(['内部的|经费|'])
})
