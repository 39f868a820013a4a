import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf, choose, chosen, hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { asChair, startConsultation } from './harness/setup.ts'

const PLAN = [
  '柳湾街道总工会2027年工作计划',
  '现将全年工作安排如下。',
  '一、工作目标',
  '1.举办技能培训4场。',
  '二、保障措施',
  '（一）组织领导',
  '每季度研究一次。',
].join('\n')

/** Waits until a heading's button is level with it, and on screen. */
async function expectBeside({ comments, editor }: MountedPlan, heading: string): Promise<void> {
  const button = comments.sectionButtons.and(comments.page.getByLabel(heading))
  await expect
    .poll(async () => {
      const [own, { y, bottom }] = [await boxOf(button), await boxOf(editor.block(heading))]
      const middle = own.y + own.height / 2
      return y < middle && middle < bottom && (await isReachable(button))
    })
    .toBe(true)
}

test('a new comment starts on the selection, or else the section with the cursor, and is listed there', async () => {
  const plan = await mount(PLAN)
  const { comments, editor } = plan
  const isAbout = (part: string) => expect.poll(() => chosen(comments.draftPart)).toBe(part)
  await editor.clickEnd('每季度')
  await comments.open()
  await comments.startOnSection()
  await isAbout('（一）组织领导')
  await comments.post('次数太少')
  await editor.clickEnd('工作目标')
  await plan.press('ControlOrMeta+Alt+m')
  await isAbout('一、工作目标')
  await comments.post('目标偏低')
  await comments.start('技能培训')
  await isAbout('选中的文字')
  await expect.poll(() => comments.draftQuote.innerText()).toBe('技能培训')
  await choose(comments.draftPart, '全文')
  await comments.post('篇幅太短')
  await comments.add('全年工作', '写明依据')
  await comments.add('技能培训', '改到九月')

  await expect
    .poll(() => comments.listing())
    .toEqual([
      '全文',
      '篇幅太短',
      '开头部分',
      '写明依据',
      '一、工作目标',
      '目标偏低',
      '改到九月',
      '（一）组织领导',
      '次数太少',
    ])
  await expect.poll(() => comments.sectionButtons.allInnerTexts()).toEqual(['2', '2', '', '1'])
  await comments.thread('目标偏低').click('解决')
  await plan.button('查看对“一、工作目标”的意见，1 条未解决').waitFor()
  await comments.root.evaluate((panel) => panel.scrollTo(0, 0))
  await expectAccessible(plan, { inBothSchemes: true })
})

test('[soak] a delegate’s comment starts in the section that she clicked, and a heading’s menu starts one for a member', async () => {
  const member = await mount(PLAN)
  const delegate = await member.openAs('delegate')
  await delegate.editor.block('每季度').click()
  await delegate.shell.startStep('提意见')
  await expect.poll(() => chosen(delegate.comments.draftPart)).toBe('（一）组织领导')

  await member.editor.clickEnd('保障措施')
  await member.press('Alt+Enter')
  await member.blockMenu.item('提意见').click()
  await member.blockMenu.root.waitFor({ state: 'hidden' })
  await expect.poll(() => hasFocus(member.comments.draft)).toBe(true)
  await member.type('请细化')
  await member.comments.click('发表')
  await member.comments.open()
  await expect.poll(() => member.comments.listing()).toEqual(['二、保障措施', '请细化'])
})

test('[soak] on a phone, a count opens its first thread, which leads to the form, and an empty form is not kept', async () => {
  const chair = await mount(SCHOOL_YEAR)
  await startConsultation(chair.id)
  for (const text of ['甲', '乙', '丙', '丁', '戊']) await commentOn(chair.id, '以教职工为本', text)
  await commentOn(chair.id, '提案答复率', '很难做到')
  const phone = await chair.openAs('delegate', PHONE)
  const { comments } = phone
  await expectBeside(phone, '工作目标')
  await expectAccessible(phone)
  await comments.sectionButton('二、工作目标').tap()
  await comments.activeThread.shows('很难做到')
  await comments.button('对这一节提意见').tap()
  await expect.poll(() => hasFocus(comments.draft)).toBe(true)
  await expect.poll(() => chosen(comments.draftPart)).toBe('二、工作目标')
  await expect.poll(() => isReachable(comments.button('发表'))).toBe(true)
  await phone.beside.close()
  await comments.open()
  await comments.button('提意见', { exact: true }).waitFor()
  await expect.poll(() => comments.draft.count()).toBe(0)
})

test('[J7] the form keeps its words and the focus while a colleague renames, moves and deletes its heading', async () => {
  const colleague = await mount(PLAN)
  await startConsultation(colleague.id)
  await commentOn(colleague.id, '每季度', '次数太少')
  const author = await colleague.openAs('delegate')
  const { comments } = author
  await comments.open()
  await comments.sectionButton('一、工作目标').click()
  await expect.poll(() => hasFocus(comments.draft)).toBe(true)
  await author.type('目标')
  await colleague.replace('', '工作目标', '年度任务')
  await expect.poll(() => chosen(comments.draftPart)).toBe('一、年度任务')
  await colleague.press('Alt+Shift+ArrowDown')
  await expect.poll(() => comments.listing()).toEqual(['（一）组织领导', '次数太少', '二、年度任务', '✎'])
  await expectBeside(author, '年度任务')
  await author.type('偏低')
  await comments.click('发表')
  await expect
    .poll(() => asChair('GET', `/plans/${author.id}/events`))
    .toContainEqual(
      expect.objectContaining({
        body: expect.objectContaining({
          text: '目标偏低',
          anchor: expect.objectContaining({ quote: '年度任务', from: null }),
        }),
      }),
    )

  await author.click('对“（一）组织领导”提意见')
  await author.type('谁来')
  await colleague.editor.clickEnd('组织领导')
  await colleague.press('Alt+Enter')
  await colleague.blockMenu.item('删除这一段').click()
  await comments.form.shows('标题已被删除')
  await author.type('负责')
  await choose(comments.draftPart, '一、保障措施')
  await comments.click('发表')
  await expect
    .poll(() => comments.listing())
    .toEqual(['一、保障措施', '谁来负责', '次数太少', '二、年度任务', '目标偏低'])
})

test('a reader gets only the counts; a private copy, paper and a locked text have no buttons', async () => {
  const chair = await mount(PLAN)
  const { comments, suggesting, page } = chair
  await commentOn(chair.id, '技能培训', '改到九月')
  const reader = await chair.openAs('reader')
  await reader.button('查看对“一、工作目标”的意见，1 条未解决').click()
  await reader.comments.activeThread.shows('改到九月')
  await expect.poll(() => reader.comments.sectionButtons.count()).toBe(1)

  await page.emulateMedia({ media: 'print' })
  await comments.sectionButton('一、工作目标').waitFor({ state: 'hidden' })
  await page.emulateMedia({ media: null })
  await suggesting.start()
  await expect.poll(() => comments.sectionButtons.count()).toBe(0)
  await chair.remount()
  await expectBeside(chair, '工作目标')
  await comments.open()
  await comments.thread().click('解决')
  await reader.comments.thread('已解决').root.waitFor()
  await adopt(await backend().user('chair'), PlanId.parse(chair.id))
  await expect.poll(() => comments.sectionButtons.count()).toBe(0)
})

test('[soak] in a long plan the buttons follow their headings, and the keyboard reaches those far from the screen', async () => {
  const sections = Array.from({ length: 9 }, (_, index) => [
    `${'一二三四五六七八九'.charAt(index)}、第${index + 1}车间`,
    ...Array.from({ length: index === 0 ? 1 : 45 }, (_line, line) => `走访${index + 1}组${line}号职工。`),
  ])
  const plan = await mount(['工会2027年工作计划', ...sections.flat()].join('\n'))
  const { comments, editor } = plan
  await expectBeside(plan, '第2车间')
  await plan.append('走访1组0号', '认真听取意见。'.repeat(20))
  await expectBeside(plan, '第2车间')
  await editor.clickEnd('第1车间')
  await plan.press('Alt+ArrowDown')
  await expectBeside(plan, '第1车间')

  await comments.sectionButton('七、第7车间').focus()
  await plan.press('Tab')
  await expectBeside(plan, '第8车间')
  await plan.press('Enter')
  await expect.poll(() => chosen(comments.draftPart)).toBe('八、第8车间')
  await expect.poll(() => hasFocus(comments.draft)).toBe(true)
})

test('[soak] a section comment that is being written survives a restore', async () => {
  const plan = await mount(PLAN)
  const { comments } = plan
  const backup = plan.backend.app.snapshot()
  await comments.open()
  await comments.sectionButton('二、保障措施').click()
  await expect.poll(() => hasFocus(comments.draft)).toBe(true)
  await plan.type('请细化')
  await plan.tab.setOffline(true)
  await plan.backend.restore(backup)
  await plan.tab.setOffline(false)
  await plan.text('服务器恢复过数据').waitFor()
  // The restored text opens as a new page, without the panel.
  await plan.panel.root.waitFor({ state: 'hidden' })
  await plan.ready()
  await comments.open()
  await expect.poll(() => chosen(comments.draftPart)).toBe('二、保障措施')
  await comments.click('发表')
  await expect.poll(() => comments.listing()).toEqual(['二、保障措施', '请细化'])
  await plan.button('查看对“二、保障措施”的意见，1 条未解决').waitFor()
})
