import { expect, test } from 'vitest'
import { adopt, post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { reported } from '../harness/progress.ts'
import { THEMED_PLAN } from '../harness/summary.ts'
import { Confirmation } from '../pages/dialogs.ts'
import { backend, mountPath } from './harness/mount.ts'

test('the outline leads to a draft; later work is offered as suggestions; the last look warns of unreported work', async () => {
  const plan = await backend().createPlan(THEMED_PLAN.replaceAll('2026', '2024'))
  const chair = await backend().user('chair')
  await adopt(chair, plan)
  const screen = await mountPath(`/plan/${plan}/progress`)
  const { progress, summary, comments, editor, adoption } = screen
  await progress.write('跳绳', '全校42人参赛')
  await progress.click('记为按计划完成')
  await progress.postpone('篮球赛', '球场翻修')
  await screen.shell.startStep('写年终总结')
  const { form } = summary
  const row = (theme: string) => summary.theme(theme).item('跳绳')
  await row('月度工作情况').shows('跳绳比赛，全校42人参赛。')
  await row('月度工作情况').clickWithKeys('改写')
  await screen.page.keyboard.insertText('大家都说好')
  await form.click('文体活动')
  await row('月度工作情况').click('移到')
  await form.pickFromMenu(/^文体活动/u)
  await row('文体活动').click('亮点')
  await summary.theme('关心教职工生活').text('引用计划原句').click()
  await form.checkbox('坚持以人为本').check()
  await form.field('存在的不足').fill('活动形式还比较单一')
  await form.item('篮球赛').click('写入不足')
  await expectAccessible(form)
  await screen.page.keyboard.press('Escape')
  await new Confirmation(screen.page).close()
  await form.submit()
  await screen.shows('一是活动形式还比较单一')
  expect(await editor.content()).toMatch(
    /如下。.?关心教职工生活.?坚持以人为本，把冷暖放在心上。.?文体活动.?跳绳比赛，全校42人参赛。大家都说好。.?存在的不足.*二是.*篮球赛.*球场翻修/su,
  )

  const adds = { title: '中秋慰问', section: null, unplanned: true }
  await post(chair, plan, reported({ adds, date: '2024-09-15', status: 'done', note: '走访9户' }))
  await summary.refresh()
  await summary.shows('涉及：其他工作')
  await expectAccessible(screen)
  await summary.click('补入总结')
  await comments.click('全部接受')
  await expect.poll(() => editor.content()).toMatch(/其他工作.*中秋慰问，走访9户.*存在的不足/su)
  await summary.redraft(/^文体活动/u)
  await summary.shows('没有新的修改建议')

  await summary.redraft('修改提纲')
  expect(await form.field('存在的不足').inputValue()).toContain('活动形式还比较单一')
  await row('文体活动').click('不写')
  await form.submit()
  await comments.click('全部接受')
  await expect.poll(() => editor.content()).not.toMatch(/跳绳|文体活动/u)

  await adoption.openForm()
  await adoption.form.shows(/还有 \d+ 项工作没有填报。年终总结通过后，就不能再填报了/u)
  await adoption.form.item('没有填报').click('查看')
  await screen.shows(/没有写入总结：.*教代会/u)
})
