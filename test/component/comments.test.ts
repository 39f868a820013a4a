import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { newId } from '../harness/testApp.ts'
import { hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, type MountedPlan, mountPath, NARROW } from './harness/mount.ts'
import { changeRole } from './harness/setup.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。'

/** Waits two frames after each key, because the editor reads the browser's selection in between. */
async function pressSlowly({ page }: MountedPlan, ...keys: string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key)
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  }
}

test('[P6] a delegate comments on a selection and on a section, and a member replies and resolves', async () => {
  const delegate = await mount(PLAN, { role: 'delegate' })
  const member = await delegate.openAs('member')
  const [own, others] = [delegate.comments, member.comments]
  const before = await member.editor.lines()
  await own.add('技能培训', '建议放在五一前')
  await own.open()
  await own.startOnSection('一、工作目标')
  await own.draft.fill('请列出经费')
  await own.draft.press('ControlOrMeta+Enter')
  await expect.poll(() => own.threads.count()).toBe(2)

  await others.open()
  const thread = others.thread('建议放在五一前')
  await thread.shows('王代表')
  await thread.button('到正文：技能培训').waitFor()
  await expect.poll(() => others.listing()).toEqual(['一、工作目标', '请列出经费', '建议放在五一前'])
  await expect.poll(() => others.marks.innerText()).toBe('技能培训')
  await expect.poll(() => others.sectionButton('一、工作目标').innerText()).toBe('2')
  await thread.reply('好，改到四月')
  await own.shows('好，改到四月')
  await thread.click('解决')
  await own.thread('建议放在五一前').root.waitFor({ state: 'detached' })
  await own.click('全部 2')
  await own.thread('已解决').shows('李老师')
  await expect.poll(() => others.marks.count()).toBe(0)
  await expect.poll(() => member.editor.lines()).toEqual(before)
})

test('[soak] clicking highlighted words opens their thread, also on a phone', async () => {
  const desk = await mount(PLAN)
  await desk.comments.add('技能培训', '改成每季度')
  await desk.table.openPanel()
  for (const { comments } of [desk, await desk.openAs('member', NARROW)]) {
    await comments.marks.first().click()
    await comments.activeThread.shows('改成每季度')
  }
})

test('[J7] a comment follows its words through a move and a split, and keeps its quote when they are deleted', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { comments, editor } = plan
  const marked = () => comments.marks.allInnerTexts()
  await comments.open()
  await comments.add('会员例会', '改成每季度')
  await editor.clickEnd('会员例会')
  await pressSlowly(plan, 'End', 'Alt+ArrowUp')
  const order = ['会员例会', '表彰先进教育工作者']
  await expect.poll(() => editor.orderOf(order)).toEqual(order)
  await expect.poll(async () => (await marked()).join('')).toBe('会员例会')
  await pressSlowly(plan, 'Home', 'ArrowRight', 'ArrowRight', 'Enter')
  await expect.poll(marked).toEqual(['会员', '例会'])
  await pressSlowly(plan, 'ControlOrMeta+z')
  await expect.poll(async () => (await marked()).join('')).toBe('会员例会')
  await editor.clickEnd('会员例会')
  await pressSlowly(plan, 'End', 'Backspace', 'Backspace', 'Backspace', 'Backspace')
  await comments.orphans.waitFor()
  await expect.poll(() => comments.thread().quote.innerText()).toBe('会员例会')
  await expect.poll(() => marked()).toEqual([])
})

test('[J7] a comment leaves equal words alone, follows a real paste, and its words point to its card', async () => {
  const plan = await mount(
    '工会工作计划\n一、月度安排\n三月份\n1、走访困难职工，高敏负责。\n2、读书会。\n七月份\n1、走访困难职工，孙涛负责。\n2、高温慰问。',
  )
  const { comments, editor, page } = plan
  await commentOn(plan.id, '走访困难职工', '要带慰问品')
  // Playwright does not know this role.
  const card = page.locator('[role=comment]')
  await card.waitFor()
  await expect.poll(() => comments.marks.getAttribute('aria-details')).toBe(await card.getAttribute('id'))
  await expectAccessible(comments)
  await editor.selectAfter('', '走访困难职工，高敏负责。')
  const clipboard = await editor.copy('ControlOrMeta+x')
  await comments.open()
  await comments.shows('已不在正文里')
  expect(await comments.marks.count()).toBe(0)
  await editor.clickEnd('高温慰问')
  await pressSlowly(plan, 'End', 'Enter')
  await editor.pasteWithKeys(clipboard)
  await expect
    .poll(() => editor.items('高敏').locator('.comment-mark').allInnerTexts())
    .toEqual(['走访困难职工'])
})

const markedTasks = ({ editor }: MountedPlan) =>
  editor.items().evaluateAll((all) => all.map((one) => one.querySelectorAll('.comment-mark').length))

test('[soak][J7] of two equal lines, a comment goes with the one that is cut and pasted, also for a colleague', async () => {
  const plan = await mount(
    '工会工作计划\n一、月度安排\n三月份\n1、植树。\n2、读书会。\n七月份\n1、高温慰问。',
  )
  const { editor } = plan
  await commentOn(plan.id, '读书会', '读什么书')
  const colleague = await plan.openAs('member')
  await expect.poll(() => markedTasks(plan)).toEqual([0, 1, 0])
  await editor.clickEnd('高温慰问')
  await plan.type('', '读书会。')
  await plan.comments.marks.click()
  await editor.clickEnd('植树')
  await pressSlowly(plan, 'Shift+ArrowDown', 'Shift+End')
  const clipboard = await editor.copy('ControlOrMeta+x')
  await expect.poll(() => markedTasks(colleague)).toEqual([0, 0, 0])
  await editor.clickEnd('高温慰问')
  await editor.pasteWithKeys(clipboard)
  for (const page of [plan, colleague]) await expect.poll(() => markedTasks(page)).toEqual([0, 0, 1, 0])
})

test('[J7] a comment on a name goes with it when it is cut and pasted into another sentence', async () => {
  const plan = await mount('工会工作计划\n一、月度安排\n三月份\n1、植树，王丽带队。\n2、读书会。\n3、体检。')
  const { editor } = plan
  await commentOn(plan.id, '王丽', '她那周出差')
  await expect.poll(() => markedTasks(plan)).toEqual([1, 0, 0])
  await editor.selectAfter('植树，', '王丽带队。')
  const clipboard = await editor.copy('ControlOrMeta+x')
  await plan.comments.open()
  await plan.comments.shows('已不在正文里')
  await editor.clickEnd('读书会')
  await plan.type('由')
  await editor.pasteWithKeys(clipboard)
  await expect.poll(() => markedTasks(plan)).toEqual([0, 1, 0])
})

test('[soak][J7] a comment stays when its words are reworded, split off and pasted, and when its month is retyped', async () => {
  const plan = await mount(
    'Plan 2027\nNotes\nWe listen. We hold a spring walk.\nWe decide together.\nMarch:\n1. Quiz night\n2. Book sale',
  )
  const { comments, editor } = plan
  await commentOn(plan.id, 'spring walk', 'Where to?')
  const colleague = await plan.openAs('member')
  await comments.marks.waitFor()
  await editor.selectAfter('spring ', 'w')
  await plan.type('t')
  await editor.selectAfter('We listen. ')
  await plan.press('Enter')
  await editor.selectAfter('hold ', 'a spring talk')
  const clipboard = await editor.copy('ControlOrMeta+x')
  await editor.clickEnd('We decide')
  await editor.pasteWithKeys(clipboard)
  for (const page of [plan, colleague])
    await expect
      .poll(() => page.editor.block('We decide').locator('.comment-mark').allInnerTexts())
      .toEqual(['spring talk'])

  await comments.open()
  await comments.startOnSection('March')
  await comments.post('Too busy')
  await editor.monthHeadings('March').click({ clickCount: 3 })
  await plan.type('May:')
  await editor.clickEnd('Book sale')
  await expect
    .poll(() => comments.listing())
    .toEqual([expect.anything(), 'Where to?', expect.stringContaining('May'), 'Too busy'])
  expect(await comments.orphans.count()).toBe(0)
})

test('[soak][J7] a comment on a section moves when the section is cut and pasted', async () => {
  const plan = await mount(`${PLAN}\n二、保障措施\n加强组织领导。\n未尽事宜另行通知。`)
  const { comments, editor } = plan
  await comments.open()
  await comments.startOnSection('一、工作目标')
  await comments.post('目标偏低')
  await comments.thread('目标偏低').root.waitFor()
  await editor.selectBetween('工作目标', '举办技能培训4场。', 9)
  const section = await editor.copy('ControlOrMeta+x')
  await editor.selectAfter('加强组织领导。')
  await plan.press('Enter')
  await editor.paste(section)
  await expect.poll(() => editor.orderOf(['工作目标', '保障措施'])).toEqual(['保障措施', '工作目标'])
  await expect.poll(() => comments.listing()).toEqual([expect.stringContaining('工作目标'), '目标偏低'])
})

test('[T6] Ctrl+Enter during an IME composition does not post, and a draft survives a restart', async () => {
  const plan = await mount(PLAN, { role: 'delegate' })
  const { comments } = plan
  await comments.start('技能培训')
  await comments.draft.fill('请加上')
  await plan.editor.compose('ren')
  await comments.draft.dispatchEvent('keydown', { key: 'Enter', ctrlKey: true, isComposing: true })
  await plan.page.keyboard.insertText('人数')
  await expect.poll(() => comments.draft.inputValue()).toBe('请加上人数')
  await expect.poll(() => comments.threads.count()).toBe(0)
  await plan.remount()
  await comments.open()
  await expect.poll(() => comments.draft.inputValue()).toBe('请加上人数')
  await comments.draft.press('ControlOrMeta+Enter')
  await expect.poll(() => comments.threads.count()).toBe(1)
})

test('only its author can delete a comment, and it disappears for everyone', async () => {
  const author = await mount(PLAN, { role: 'delegate' })
  const { comments } = await author.openAs('member')
  await comments.open()
  await author.comments.add('技能培训', '说错了')
  await comments.shows('说错了')
  await expect.poll(() => comments.thread().button('删除').count()).toBe(0)
  await author.comments.thread().click('删除')
  await expectAccessible(author.confirmation)
  await author.confirmation.submit()
  await expect.poll(() => comments.threads.count()).toBe(0)
})

test('a comment that the server refuses comes back with the reason, and can be retried', async () => {
  const plan = await mount(PLAN, { role: 'delegate' })
  const { comments } = plan
  await plan.tab.setOffline(true)
  await comments.add('技能培训', '太晚的意见')
  await comments.thread().pending.waitFor()
  await changeRole('delegate', 'reader')
  await plan.tab.setOffline(false)
  await comments.open()
  await comments.refused.shows('您的身份不能做这件事')
  await comments.refused.shows('太晚的意见')
  await changeRole('delegate', 'delegate')
  await comments.refused.click('重试')
  const chair = await backend().user('chair')
  await expect
    .poll(async () => (await chair.send('GET', `/plans/${plan.id}/events`)).body)
    .toMatchObject([{ body: { text: '太晚的意见' } }])
})

test('[soak] the focus moves into the reply box and back, and to the next thread after resolving', async () => {
  const plan = await mount(PLAN)
  const { comments } = plan
  await comments.open()
  await comments.add('工会组织', '偏高')
  await comments.add('技能培训', '改到九月')
  await expect.poll(() => comments.threads.count()).toBe(2)
  const first = comments.thread('偏高')
  await first.replyToggle.click()
  await expect.poll(() => hasFocus(first.replyBox)).toBe(true)
  await plan.type('同意')
  await plan.press('ControlOrMeta+Enter')
  await first.shows('同意')
  await expect.poll(() => hasFocus(first.replyToggle)).toBe(true)
  await first.click('解决')
  await expect.poll(() => comments.threads.count()).toBe(1)
  const second = comments.thread()
  await expect.poll(() => hasFocus(second.quote)).toBe(true)
  await second.click('解决')
  // The active thread stays in the list when it is resolved.
  await expect.poll(() => hasFocus(second.button('重新打开'))).toBe(true)
})

test('a suggestion accepted by two members, one offline, applies once, and its author sees who changed what', async () => {
  const author = await mount(PLAN, { role: 'delegate' })
  const { id } = author
  const [online, offline] = [await author.openAs('member'), await author.openAs('chair')]
  await author.comments.suggest('20家', '25家')
  for (const { comments } of [online, offline]) {
    await comments.suggested('25家').click()
    await expect.poll(() => comments.thread().changes.first().innerText()).toBe('20家')
  }
  await author.comments.thread().changes.first().waitFor()
  await expect.poll(() => author.button('采纳').count()).toBe(0)
  await expectAccessible(online)
  await author.remount('/')

  await offline.tab.setOffline(true)
  for (const { comments } of [offline, online]) await comments.thread().decide('采纳')
  await online.comments.button('重新打开').waitFor()
  await online.comments.thread().pending.waitFor({ state: 'detached' })
  await offline.tab.setOffline(false)
  await offline.comments.shows('李老师已采纳')
  await offline.comments.thread().pending.waitFor({ state: 'detached' })
  for (const { editor } of [online, offline])
    await expect.poll(() => editor.lines()).toContain('新建工会组织25家。')

  await author.remount(`/plan/${id}`)
  await author.click('查看修改')
  const change = author.dialog.item(/20\s?家 → 25\s?家/u)
  await change.shows(/李老师|王敏/u)
  await expectAccessible(author.dialog)
  await author.dialog.escape()
  await author.click('标为已看')
  await expect.poll(() => author.button('查看修改').count()).toBe(0)
})

test('[soak] a card shows what is in a suggestion’s way, and it can be accepted all the same or declined', async () => {
  const chair = await mount(PLAN)
  const { comments, editor } = chair
  await comments.open()
  await comments.suggest('20家', '25家')
  await comments.suggest('技能培训', '技能比武')
  await chair.replace('组织', '20', '30')
  const thread = comments.thread('25')
  await thread.decide('采纳')
  await thread.shows('原文已被修改')
  await thread.shows('上文：')
  await expect
    .poll(() => thread.root.getByRole('alert').locator('del, ins').allInnerTexts())
    .toEqual(['30家', '25家'])
  await expect.poll(() => editor.lines()).toContain('新建工会组织30家。')
  await expectAccessible(chair)
  await thread.click('仍然采纳')
  await expect.poll(() => editor.lines()).toContain('新建工会组织25家。')

  await comments.thread('比武').decide('不采纳')
  await comments.click('全部 2')
  await comments.thread('比武').shows('未采纳')
  await expect.poll(() => editor.content()).not.toContain('比武')
})

test('[T6] an edited comment mentions a colleague by pinyin, and is unread for them until they see it', async () => {
  const author = await mount(PLAN, { role: 'delegate' })
  const colleague = await author.openAs('member')
  // In the margin she would see it at once.
  await colleague.check.open()
  await author.comments.add('技能培训', '太少')
  const thread = author.comments.thread()
  await thread.click('编辑')
  await thread.editBox.pressSequentially('@lls')
  await author.comments.mention('李老师').waitFor()
  await thread.editBox.dispatchEvent('keydown', { key: 'Enter', isComposing: true })
  await expect.poll(() => thread.editBox.inputValue()).toBe('太少@lls')
  await expectAccessible(author.comments)
  await author.press('Enter', 'ControlOrMeta+Enter')

  const { comments } = colleague
  await colleague.shell.rail.button('未读').click()
  for (const text of ['太少@李老师', '已编辑', '提到我']) await comments.thread().shows(text)
  await comments.thread().field('未读').waitFor()
  await colleague.shell.rail.button('未读').waitFor({ state: 'detached' })
  await colleague.remount()
  await comments.open()
  await comments.useTool('未读 0')
  await comments.shows('没有未读的意见')
})

test('[soak] overlapping comments share a highlight, which is not redrawn while a colleague types', async () => {
  const author = await mount(PLAN, { role: 'delegate' })
  const colleague = await author.openAs('member')
  const { comments } = author
  await comments.add('举办技能培训', '整句')
  await comments.activeMarks.click({ position: { x: 4, y: 8 } })
  await comments.add('能培', '两字')
  await colleague.shell.rail.button(/意见\s*2/u).waitFor()
  await colleague.comments.marks.click()
  await colleague.comments.activeThread.shows('两字')

  await colleague.editor.clickEnd('新建工会')
  const highlight = await comments.activeMarks.filter({ hasText: '能培' }).elementHandle()
  await colleague.type('力争超额')
  await author.editor.block('力争超额').waitFor()
  await expect
    .poll(() => highlight.evaluate((element) => element.isConnected && element.textContent))
    .toBe('能培')
})

test('[soak] a long list renders a window of cards, which moves to the thread that is opened', async () => {
  const quotes = Array.from({ length: 60 }, (_, index) => `走访第${index}号车间的职工`)
  const filler = '认真听取意见并逐条记录。'.repeat(20)
  const plan = await backend().createPlan([PLAN, ...quotes.map((quote) => `${quote}，${filler}`)].join('\n'))
  const delegate = await backend().user('delegate')
  const ids = quotes.map(() => newId())
  for (const [index, quote] of quotes.entries()) {
    const anchor = { block: 'unknown', from: '', to: '', quote, before: '', after: '' }
    const event = { id: ids[index], body: { kind: 'comment', anchor, text: '同意' } }
    expect((await delegate.send('POST', `/plans/${plan}/events`, event)).status).toBe(201)
  }
  const [early = '', late = ''] = [ids[10], ids[50]]
  const { comments } = await mountPath(`/plan/${plan}#comment=${late}`)
  await expect.poll(() => isReachable(comments.cardOf(late))).toBe(true)
  await comments.open()
  await comments.markOf(early).click()
  await expect.poll(() => isReachable(comments.cardOf(early))).toBe(true)
  await expect.poll(() => comments.threads.count()).toBeLessThan(35)
})
