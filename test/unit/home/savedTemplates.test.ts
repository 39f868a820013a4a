import { expect, test } from 'vitest'
import { TemplateRow } from '#shared/wire/routes/templates.ts'
import { MAX_CONTAINERS } from '../../../server/http/routes/templates.ts'
import { templateContent } from '../../harness/templates.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const save = (by: Visitor, name: string, content = templateContent('工作计划')) =>
  by.send('POST', '/templates', { name, content })
const list = async (by: Visitor) => (await by.send('GET', '/templates')).as(TemplateRow.array())
const deletion = async (creator: Visitor, by: Visitor, name: string): Promise<number> =>
  (await by.send('DELETE', `/templates/${(await save(creator, name)).as(TemplateRow).id}`)).status

test('a retry saves once; a taken name or invalid content is refused', async () => {
  const chair = await new TestApp().chair()
  const row = (await save(chair, '年度')).as(TemplateRow)
  expect((await save(chair, '年度')).as(TemplateRow)).toEqual(row)
  expect((await save(chair, ' 年度 ', templateContent('另一份'))).status).toBe(409)
  expect((await save(chair, '学期', '{"body":1}')).status).toBe(400)
  expect(await list(chair)).toEqual([row])
})

test('a member deletes their own templates, the chair any, and a delegate sees none', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const member = await app.join(chair, 'member', '李华')
  expect(await deletion(chair, member, '甲')).toBe(403)
  expect(await deletion(member, member, '乙')).toBe(200)
  expect(await deletion(member, chair, '丙')).toBe(200)
  expect(await list(member)).toMatchObject([{ name: '甲', mayDelete: false }])
  const delegate = await app.join(chair, 'delegate', '赵强')
  expect((await delegate.send('GET', '/templates')).status).toBe(403)
})

test('a huge valid template is refused with its limit', async () => {
  const chair = await new TestApp().chair()
  const body = Array.from({ length: MAX_CONTAINERS }, () => ({ type: 'paragraph' }))
  const content = JSON.stringify({ ...JSON.parse(templateContent('工作计划')), body })
  expect((await save(chair, '巨大', content)).body).toMatchObject({
    refusal: 'too-large',
    limit: { max: MAX_CONTAINERS },
  })
})
