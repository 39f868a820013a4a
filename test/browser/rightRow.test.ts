/** Three members share out a plan's work, apart. Like every main journey, it ends by restoring a backup (`fullStack`). */
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { cellsOfText, fromWorkbook } from '../fixtures/workbook.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, visit, open, leave } = await fullStack()

/** It has rows in a list, in one sentence and under one title, and costs with a total. */
const PLAN = `白桦中学工会2027年工作计划
一、指导思想
围绕学校中心工作，维护教职工权益，把工会建成教职工之家。
二、工作目标
1、发展新会员25人。
三、主要措施
4月组织春季健步走，7月开展高温慰问。
四、月度安排
三月份：
1、慰问女教职工（负责人：孙莉；经费：100元×40人）
2、召开教职工代表大会
3、走访困难教职工（负责人：孙莉；经费：600元）
九月份：
1、举办教师节座谈会
2、走访困难教职工（负责人：孙莉；经费：700元）
十一月份：
1、组织健康体检（经费：9000元）
五、经费预算
全年总预算20000元。
1、办公费500元
2、报刊费800元
合计1300元`

const COLUMNS = ['内容', '时间', '负责人', '经费（元）']
const ROWS = [
  ['发展新会员25人', '', '周主席', ''],
  ['组织春季健步走', '4月', '李老师', '900'],
  ['慰问女教职工', '3月', '孙莉', '4,000'],
  ['召开教职工代表大会', '3月', '周主席', ''],
  ['走访困难教职工', '3月', '孙莉', '1,200'],
  ['举办教师节座谈会', '9月', '李老师', ''],
  ['走访困难教职工', '9月', '孙莉', '1,500'],
  ['组织健康体检', '11月', '周主席', '9,600'],
]

/** Sun Li filters a copy of the table on her name, sorts it, changes two sums, and pastes at her first row. */
async function pasteFilteredSheet({ table }: Device): Promise<void> {
  await table.row('发展新会员').select('title')
  await table.row('报刊费').select('budget', 'Shift')
  const sums: Record<string, string> = { 600: '1,200', 700: '1,500' }
  const hers = cellsOfText((await table.copy()).text)
    .filter((row) => row.includes('孙莉'))
    .map((row) => row.map((cell) => sums[cell] ?? cell))
  await table.row('慰问女教职工').select('title')
  await table.paste(fromWorkbook(hers.toReversed()))
  await expect
    .poll(() => table.pastePreview.updates())
    .toEqual(['走访困难教职工 9月经费 700元 → 1500', '走访困难教职工 3月经费 600元 → 1200'])
  await table.pastePreview.submit()
}

/** The cells of a Word file's only table, each row by the table's headings. */
async function annexOf(buffer: Buffer): Promise<Record<string, string>[]> {
  const { value } = await mammoth.convertToHtml({ buffer })
  const [headings = [], ...rows] = (value.match(/<tr>.*?<\/tr>/gsu) ?? []).map((row) =>
    (row.match(/<t[dh]\b.*?<\/t[dh]>/gsu) ?? []).map((cell) => cell.replaceAll(/<[^>]+>/gu, '')),
  )
  return rows.map((row) => Object.fromEntries(row.map((cell, at) => [headings[at] ?? '', cell])))
}

test('work that is shared out offline and in a spreadsheet is adopted with each value on its own row', async () => {
  const desk = await visit(chair, '/')
  await desk.importDialog.importFile('计划.txt', Buffer.from(PLAN))
  const { id } = await desk.ready()
  const laptop = await open(await chair.bring('member', '孙莉'), id)
  const phone = await open(member, id, PHONE)
  for (const device of [laptop, phone]) await device.restartOffline()
  for (const { table } of [desk, laptop, phone]) await table.openTab()

  for (const title of ['发展新会员', '代表大会', '健康体检']) await desk.table.row(title).checkbox.click()
  await desk.table.setSelected('owner', '周主席')
  await desk.table.row('健康体检').set('budget', '8000')
  await desk.table.row('办公费').set('budget', '600')
  await desk.table.row('高温慰问').choose('删除')
  await desk.table.deleteQuestion.button('从正文删去').click()

  await pasteFilteredSheet(laptop)
  await laptop.table.row('报刊费').set('budget', '1000')

  for (const title of ['健步走', '座谈会']) await phone.table.row(title).set('owners', '李老师')
  await phone.table.row('健步走').set('budget', '900')
  await phone.table.row('健康体检').set('budget', '9600')

  await desk.status('saved').waitFor()
  await laptop.goOnline()
  await expect.poll(() => desk.editor.lines()).toContain('合计1600元')
  await phone.goOnline()
  await phone.conflicts.summary('已合并您的修改，1 处需要确认').tap()
  const card = phone.conflicts.card('健康体检')
  await expect.poll(() => card.root.innerText()).toMatch(/8,?000.*9,?600/su)
  await card.button('采用').tap()

  await expect.poll(() => desk.editor.lines()).toContain('组织健康体检（负责人：周主席；经费：9600元）')
  const lines = await desk.editor.lines()
  expect(lines).toEqual(
    expect.arrayContaining(['慰问女教职工（负责人：孙莉；经费：100元×40人）', '合计1600元']),
  )
  for (const device of [laptop, phone]) {
    await expect.poll(() => device.editor.lines()).toEqual(lines)
    await leave(device)
  }
  await desk.totals.combineFromTable('added')
  await expect.poll(() => desk.table.total.textContent()).toBe('已安排 18,800元 / 总预算20,000元 还剩1,200元')
  await desk.table.showText()
  await expect.poll(() => desk.conflicts.markers.count()).toBe(0)

  await desk.adoption.openForm()
  await desk.placementOffer.button('改为印在附件里').click()
  const annex = await annexOf(await desk.adoption.recordMeeting(5))
  const entries = annex.filter((row) => Number(row['序号']) > 0)
  expect(entries.map((row) => COLUMNS.map((column) => row[column]))).toEqual(ROWS)
})
