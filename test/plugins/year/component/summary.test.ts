import { expect, test } from 'vitest'
import { adopt, post } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { reported } from '../../../harness/progress.ts'
import { THEMED_PLAN } from '../../../harness/summary.ts'
import { backend, mountPath } from '../../../component/harness/mount.ts'

const ANSWER = `好的，总结如下：
青禾中学工会2024年工作总结
2024年，工会围绕教学中心开展工作。
一、文体生活
3月举办跳绳比赛，42名教职工参赛。成功举办篮球赛。邀请名厨传授烘焙手艺。
二、存在的不足
活动形式还比较单一。
青禾中学工会`

test('[soak] an assistant’s answer is shown beside the reports, and so are later reports; nothing is rewritten', async () => {
  const plan = await backend().createPlan(THEMED_PLAN.replaceAll('2026', '2024'))
  const chair = await backend().user('chair')
  await adopt(chair, plan)
  const screen = await mountPath(`/plan/${plan}/progress`)
  const { progress, summary, polish, editor, adoption, page } = screen
  await progress.write('跳绳', '全校42人参赛')
  await progress.click('记为按计划完成')
  await progress.postpone('篮球赛', '球场翻修')
  await screen.shell.startStep('写年终总结')
  const { form } = summary
  await form.field('存在的不足').fill('活动形式还比较单一')
  await expectAccessible(form)
  await page.keyboard.press('Escape')
  await form.closed()
  await screen.shell.startStep('写年终总结')
  await form.shows('本单位允许使用的工具')
  await form.click('复制给 AI 助手写')

  await polish.revisedText.press('ControlOrMeta+V')
  await expect
    .poll(() => polish.revisedText.inputValue())
    .toMatch(/写一份完整的工作总结.*围绕教学中心.*跳绳比赛；3月；已完成；全校42人参赛.*活动形式还比较单一/su)
  await polish.revisedText.fill(ANSWER)
  await polish.item('成功举办篮球赛').shows(/已延期.*球场翻修/u)
  await expect.poll(() => polish.root.locator('mark').allTextContents()).toEqual(['邀请名厨传授烘焙手艺'])
  await expectAccessible(polish)
  await polish.click('用作新版本')
  await expect.poll(() => editor.content()).toContain('成功举办篮球赛')
  await summary.shows('有 1 处请对照填报确认')
  const text = await editor.content()
  expect(text).not.toMatch(/好的|附件/u)

  const adds = { title: '中秋慰问', section: null, unplanned: true }
  await post(chair, plan, reported({ adds, date: '2024-09-15', status: 'done', note: '走访9户' }))
  await summary.refresh()
  await summary.shows('有 1 项填报是新填或改过的')
  await adoption.openForm()
  await adoption.form.shows(/还有 \d+ 项工作没有填报。年终总结通过后，就不能再填报了/u)
  await adoption.form.item(/成功举办篮球赛.*球场翻修/u).click('去核对')
  await screen.shows(/不会写入总结：.*教代会/u)
  await screen.shows(/中秋慰问；.*走访9户/u)
  await expectAccessible(screen)
  await screen.click('已处理')
  await screen.click('写得没错')
  await summary.shows('请整理成文并核对')
  await expect.poll(() => editor.content()).toBe(text)
})

test('the answers are kept when the page is left with the form open', async () => {
  const plan = await backend().createPlan(THEMED_PLAN.replaceAll('2026', '2024'))
  await adopt(await backend().user('chair'), plan)
  const screen = await mountPath(`/plan/${plan}/progress`)
  const field = screen.summary.form.field('存在的不足')
  await screen.shell.startStep('写年终总结')
  await field.fill('活动形式还比较单一')
  await screen.remount()
  await screen.shell.startStep('写年终总结')
  await expect.poll(() => field.inputValue()).toBe('活动形式还比较单一')
})
