import { expect, test } from 'vitest'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { THEMED_PLAN } from '../harness/summary.ts'
import { backend, mountPath, PHONE } from './harness/mount.ts'
import { mountPlan } from './harness/setup.ts'

const SOURCE =
  '工会工作计划\n一、指导思想\n团结全体教职工。\n二、职工关爱\n走访困难职工12户，由王敏负责，做好记录。\n办好职工书屋，方便大家借阅。'

test('[soak] a section is copied without the clipboard API and pasted back; a colleague’s 全部采纳 skips the changed facts', async () => {
  const id = await backend().createPlan(SOURCE)
  const chair = await mountPlan(id)
  const { polish, page } = chair
  await polish.chooseToCopy('二、职工关爱')
  await polish.shows('其中有人名：王敏')
  await expectAccessible(polish)
  // As on plain http.
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { configurable: true }))
  await polish.click('复制')
  await polish.click('粘贴修改稿')
  await page.evaluate(() => Reflect.deleteProperty(navigator, 'clipboard'))
  await polish.revisedText.press('ControlOrMeta+V')
  await polish.shows('没有新的改动')
  const copied = await polish.revisedText.inputValue()
  expect(copied).toMatch(/^请润色.*\n\n二、职工关爱\n走访/u)

  await polish.revisedText.fill('明天有雨，出门记得带伞。')
  await polish.shows('不像是它的修改稿')
  await expect.poll(() => polish.button('生成建议').isDisabled()).toBe(true)
  await polish.revisedText.fill(copied.replace('12户，由王敏', '20户，由专人').replace('办好', '用心建好'))
  await polish.shows('对应“二、职工关爱”，有 3 处改动')
  await expectAccessible(polish)
  await polish.click('生成建议')
  await chair.comments.shows('其他事实没有核对')

  const { comments, editor } = await mountPlan(id, { role: 'member', ...PHONE })
  await comments.open()
  await comments.thread('走访').shows('“12户”改为“20户”')
  await comments.thread('专人').shows('少了“王敏”')
  await comments.shows('共 3 条')
  await comments.click('全部采纳')
  await comments.shows('已采纳 1 条。跳过了 2 条')
  await expectAccessible(comments)
  await expect.poll(() => editor.content()).toMatch(/12户，由王敏负责.*用心建好/u)
})

test('[soak] a restructured summary becomes one version; its facts are listed until the chair settles them', async () => {
  const plan = await backend().createPlan(THEMED_PLAN.replaceAll('2026', '2024'))
  await adopt(await backend().user('chair'), plan)
  const screen = await mountPath(`/plan/${plan}/progress`)
  const { progress, summary, shell, polish, editor, adoption } = screen
  await progress.write('跳绳', '全校42人参赛')
  await progress.click('记为按计划完成')
  await shell.startStep('写年终总结')
  await summary.draftByHand()
  await screen.shows('工作情况总结如下')
  await shell.act('请人润色')
  await expect.poll(() => polish.copiedText.inputValue()).toMatch(/【事实清单】\n- 跳绳比赛.*全校42人参赛/u)
  const copied = await polish.copiedText.inputValue()

  await polish.click('粘贴修改稿')
  await polish.revisedText.fill(
    copied.replace('全校42人参赛', '全校60名教职工参赛。\n二、争先创优\n工会被评为市模范职工之家'),
  )
  await polish.shows('修改稿有 2 处待核实')
  await polish.shows('其他事实没有核对')
  await expectAccessible(polish)
  await polish.click('用作新版本')
  await expect.poll(() => editor.content()).toMatch(/60名教职工.*争先创优/su)
  await polish.note.shows('“市模范职工之家”没有人填过')
  await expectAccessible(screen)
  await polish.note.item('“42人”写成了“60名”').click('属实')
  await polish.note.shows('有 1 处待核实')

  await adoption.openForm()
  await adoption.form.shows('修改稿还有 1 处没有核实，如“市模范职工之家”')
})
