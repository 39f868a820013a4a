import { expect, test } from 'vitest'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { cellsOfText, fromWorkbook } from '../fixtures/workbook.ts'
import { expectAccessible } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, visit, open } = await fullStack()

const PLAN = `2027年工会工作计划
一、指导思想
服务职工，凝聚人心。
二、主要措施
详见通知。9月举办厂庆晚会，经费5000元。
三、月度安排
三月份：
1、慰问女职工（经费：100元×40人）
2、召开职工大会
3、新馆落成典礼（经费：2000元）
十月份：
1、职工体检（经费：6000元）
四、经费
全年总预算10000元。`

test('[soak] the table goes to a workbook and back, loses last year’s events and comes within budget, while a colleague types', async () => {
  const desk = await visit(chair, '/')
  await desk.importDialog.importInAnyLanguage(PLAN)
  await desk.ready()
  const { id, table, page } = desk
  const colleague = await open(member, id)
  const type = (words: string): Promise<void> => colleague.page.keyboard.type(words, { delay: 40 })
  await colleague.editor.clickEnd('服务职工')
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toContain('超出7,000元')

  await table.row('慰问女职工').select('title')
  await table.row('职工体检').select('budget', 'Shift')
  const [{ text, html }] = await Promise.all([table.copy(), type('坚持民主管理，')])
  const sheet = cellsOfText(text)
  expect(sheet.map((row) => row[3])).toEqual(['4000', '', '2000', '5000', '6000'])
  expect(html.match(/<tr>/gu)).toHaveLength(5)

  const edits: Record<string, string[]> = {
    召开职工大会: ['2027/3/18', '孙莉', '¥500.00'],
    职工体检: ['10月', '李老师\n孙莉', '¥5,000.00'],
  }
  const changed = sheet.map(([title = '', ...cells]) => [title, ...(edits[title] ?? cells)])
  await Promise.all([table.paste(fromWorkbook(changed)), type('办好实事，')])
  await expect.poll(() => table.status.textContent()).toBe('已改5格。')
  await expectAccessible(table)

  for (const title of ['厂庆', '落成典礼']) await table.row(title).checkbox.click()
  await page.keyboard.press('Delete')
  await expectAccessible(table.deleteQuestion)
  await Promise.all([table.deleteQuestion.button('从正文删去').click(), type('厉行节约。')])
  await expect.poll(() => table.total.textContent()).toContain('还剩500元')

  const typed = '服务职工，凝聚人心。坚持民主管理，办好实事，厉行节约。'
  await expect.poll(() => desk.editor.lines()).toContain(typed)
  const lines = await desk.editor.lines()
  expect(lines).toEqual(expect.arrayContaining(['详见通知。', '慰问女职工（经费：100元×40人）']))
  await expect.poll(() => colleague.editor.lines()).toEqual(lines)
  await desk.status('saved').waitFor()
  const { plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
  expect(plan.monthly.map(({ time, owners, amount }) => [time, owners, amount?.value])).toEqual([
    [null, [], 4000],
    ['3月18日', ['孙莉'], 500],
    [null, ['李老师', '孙莉'], 5000],
  ])

  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => table.total.textContent()).toContain('超出6,500元')
  expect(await desk.editor.lines()).toContain(typed)
})
