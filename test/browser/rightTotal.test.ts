/** Three members change the costs of a plan apart. Its budget lines have workings, and some have two sums. */
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, visit, open, leave } = await fullStack()

const PLAN = `青石机械厂工会2027年职工越野跑方案
一、活动目的
鼓励职工走出车间，锻炼身体。
二、活动安排
4月完成各分会报名。
5月举办环湖越野跑。
三、经费预算
1. 场地：600元（含清扫）
2. 布置用品（可重复使用）：
路标：12块×7.5元=90元
3. 保险：85人×2.5元=212.5元
4. 补给：85份×6元=510元
5. 号码布：6条(20个/条)×4.5元=27元
6. 奖励：男子组： 女子组：
奖杯：3人×60元=180元 奖牌：3人×50元=150元
毛巾：20人×9元=180元 水壶：15人×14元=210元
总计：2159.5元`

/** 2159.5, and 200 more for the ground, 37.5 more for the insurance and 60 less for the food. */
const TOTAL = /总计：2337(?:\.0)?元/u

test('[soak] costs with workings that three members change apart are adopted with the right total', async () => {
  const desk = await visit(chair, '/')
  await desk.importDialog.importFile('方案.txt', Buffer.from(PLAN))
  const { id } = await desk.ready()
  const laptop = await open(await chair.bring('member', '孙莉'), id)
  const phone = await open(member, id, PHONE)
  for (const device of [laptop, phone]) await device.restartOffline()
  for (const { table } of [desk, laptop, phone]) await table.openTab()

  await desk.table.row('场地').set('budget', '800')
  await laptop.table.row('保险').set('budget', '250')
  await phone.table.row('补给').set('budget', '450')

  await desk.status('saved').waitFor()
  await laptop.goOnline()
  await expect.poll(() => desk.editor.lines()).toContainEqual(expect.stringMatching(/总计：2397(?:\.0)?元/u))
  await phone.goOnline()
  for (const { editor, table } of [desk, laptop, phone]) {
    await expect.poll(() => editor.lines()).toContainEqual(expect.stringMatching(TOTAL))
    await expect.poll(() => table.total.textContent()).toContain('2,337元')
  }
  for (const device of [laptop, phone]) await leave(device)
  await desk.table.showText()
  expect(await desk.conflicts.markers.count()).toBe(0)

  await desk.adoption.openForm()
  const { value: paper } = await mammoth.extractRawText({ buffer: await desk.adoption.recordMeeting(5) })
  for (const line of ['场地：800元', '保险：250元', '补给：450元', '号码布：6条(20个/条)×4.5元=27元', TOTAL])
    expect(paper).toMatch(line)
})
