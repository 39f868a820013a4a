import { expect, test } from 'vitest'
import { isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, PHONE } from './harness/mount.ts'
import { mountPlan, startConsultation } from './harness/setup.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。'

test('答复 starts at the first comment, and each answer moves to the next one and its passage', async () => {
  const quotes = ['第一车间', '第二车间', '第三车间']
  const filler = '认真听取意见并逐条记录。'.repeat(120)
  const id = await backend().createPlan(
    [PLAN, ...quotes.flatMap((quote) => [filler, `走访${quote}。`])].join('\n'),
  )
  await startConsultation(id)
  for (const quote of quotes.toReversed()) await commentOn(id, quote, `${quote}的意见`)
  const { beside, comments, editor, page, shell } = await mountPlan(id)
  const isAt = async (quote: string): Promise<void> => {
    await comments.activeThread.shows(`${quote}的意见`)
    await expect.poll(() => comments.activeMarks.allInnerTexts()).toEqual([quote])
    await expect.poll(() => isReachable(comments.activeMarks)).toBe(true)
  }

  await shell.startStep('答复3条意见')
  await isAt('第一车间')
  await comments.activeThread.decide('不采纳')
  await comments.activeThread.reasonBox.fill('已经去过')
  await comments.activeThread.reasonBox.press('ControlOrMeta+Enter')
  await isAt('第二车间')
  await comments.activeThread.decide('采纳')
  await comments.thread('第二车间').shows('正文还没有改')
  await beside.stepper.shows('1 / 1')
  await isAt('第三车间')
  await editor.selectAfter('走访第二车间。')
  await page.keyboard.insertText('共90人。')
  await comments.thread('第二车间').root.waitFor({ state: 'detached' })
})

test('[soak] on a phone, 提意见 uses the selection while it shows, and 去修改 opens that comment', async () => {
  const chair = await mount(PLAN, PHONE)
  await startConsultation(chair.id)
  const { comments, shell } = await chair.openAs('delegate', PHONE)
  await comments.dragOver('技能培训')
  await shell.nextStep.tap()
  await expect.poll(() => comments.draftQuote.innerText()).toBe('技能培训')
  await comments.post('场次太少')
  await comments.click('对这一节提意见')
  await comments.field('针对哪一部分').waitFor()
  await comments.post('篇幅太短')

  await chair.shell.startStep('答复2条意见')
  await chair.comments.thread('篇幅太短').decide('采纳')
  await chair.comments.thread('场次太少').decide('采纳')
  await chair.beside.stepper.shows('都处理完了')
  await chair.beside.close()
  await chair.adoption.openForm()
  await chair.adoption.form.item('场次太少').click('去修改')
  await chair.comments.activeThread.shows('场次太少')
  await chair.comments.activeThread.click('到正文修改')
  await expect.poll(() => isReachable(chair.comments.activeMarks)).toBe(true)
})
