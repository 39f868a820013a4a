import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf, hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, type MountedPlan } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'

const LAPTOP = { width: 1366, height: 768 }
const FILLER = '认真听取意见并逐条记录。'.repeat(14)
const PLAN = [
  '柳湾街道总工会2027年工作计划',
  '现将全年工作安排如下。',
  '一、工作目标',
  '1.新建工会组织20家。',
  '2.举办技能培训4场。',
  FILLER,
  '走访第一车间。',
  FILLER.repeat(6),
  '走访第二车间。',
].join('\n')

const mark = ({ comments }: MountedPlan, words: string) => comments.marks.filter({ hasText: words }).first()

test('cards are short until chosen, make room for the chosen one, and mark their passages', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const { beside, editor } = plan
  const text = await boxOf(editor.root)
  await commentOn(plan.id, '工会组织', '偏高')
  await commentOn(plan.id, '技能培训', '改到九月')
  await beside.expectLevel('偏高', mark(plan, '工会组织'))
  await beside.stepper.shows('2 条待处理')
  expect(await boxOf(editor.root)).toEqual(text)
  expect(await beside.button('').count()).toBe(0)
  expect(await plan.scroller.evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0)

  await mark(plan, '工会组织').hover()
  await expect.poll(() => beside.pointedCards.innerText()).toContain('偏高')
  await beside.card('改到九月').hover()
  await expect.poll(() => beside.pointedWords.allInnerTexts()).toEqual(['技能培训'])
  await beside.card('改到九月').click()
  await beside.stepper.shows('2 / 2')
  await beside.expectLevel('改到九月', mark(plan, '技能培训'))
  await expect.poll(() => beside.overlaps()).toBe(0)
  await expectAccessible(plan, { inBothSchemes: true })

  // A click in commented words is also the start of an edit.
  await mark(plan, '工会组织').click()
  await beside.chosen.shows('偏高')
  expect(await hasFocus(editor.root)).toBe(true)
  await plan.type('A 1')
  await expect.poll(() => storedText(plan.id)).toContain('新建工会A 1组织')
  await editor.clickEnd('现将全年')
  await beside.chosen.root.waitFor({ state: 'detached' })
})

test('keys lead from a passage to its card, on to the others, and back to the text', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const { beside, editor } = plan
  for (const quote of ['第二车间', '工会组织', '第一车间']) await commentOn(plan.id, quote, `关于${quote}`)
  await expect.poll(() => mark(plan, '第一车间').getAttribute('aria-description')).toContain('Alt+J')
  await beside.card('关于第一车间').waitFor()
  await editor.root.focus()
  await editor.selectAfter('走访第一')
  await plan.press('Alt+j')
  await beside.stepper.shows('2 / 3')
  await expect.poll(() => plan.focusedText()).toContain('关于第一车间')
  await beside.chosen.clickWithKeys('解决')
  await expect.poll(() => plan.focusedText()).toContain('关于第二车间')
  await expect.poll(() => isReachable(beside.chosen.replyToggle)).toBe(true)
  await plan.press('Alt+k')
  await beside.stepper.shows('1 / 2')
  await plan.press('Escape')
  await plan.type('基层')
  await expect.poll(() => editor.lines()).toContain('新建基层工会组织20家。')
})

test('[soak] cards stay level while a colleague types above, when a picture loads, and at 200% zoom', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const colleague = await plan.openAs('member')
  await commentOn(plan.id, '第一车间', '带上慰问品')
  const isLevel = () => plan.beside.expectLevel('带上慰问品', mark(plan, '第一车间'))
  await isLevel()
  await colleague.editor.clickEnd('现将全年')
  await colleague.type('', '甲', '乙', '末行')
  await plan.editor.block('末行').waitFor()
  await isLevel()
  // Like a picture, this changes a block's height without a transaction.
  const style = await plan.page.evaluateHandle(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync('.tiptap > h1 { height: 300px }')
    document.adoptedStyleSheets = [sheet]
    return sheet
  })
  await isLevel()
  await style.evaluate((sheet) => sheet.replaceSync(''))
  await plan.page.setViewportSize({ width: 1920 / 2, height: 1080 / 2 })
  await isLevel()
  expect((await boxOf(plan.beside.cards)).right).toBeLessThan((await boxOf(plan.scroller)).right)
})

test('[soak] a reply stays still while a colleague types above it, replies, and deletes its passage', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const colleague = await plan.openAs('member')
  const thread = await commentOn(plan.id, '技能培训', '改到九月')
  const { chosen } = plan.beside
  await plan.beside.card('改到九月').click()
  await chosen.replyToggle.click()
  await plan.type('我')
  await expect.poll(() => isReachable(chosen.button('发表回复'))).toBe(true)
  const { y } = await boxOf(chosen.replyBox)
  const typeOn = async (words: string): Promise<void> => {
    await expect.poll(async () => Math.abs((await boxOf(chosen.replyBox)).y - y)).toBeLessThan(2)
    await plan.type(words)
  }
  await colleague.append('现将全年', `${FILLER}完`)
  await plan.editor.block('。完').waitFor()
  await typeOn('看')
  await plan.beside.expectLevel('改到九月', mark(plan, '技能培训'))
  await commentOn(plan.id, '工会组织', '偏高')
  await post(await backend().user('member'), PlanId.parse(plan.id), {
    kind: 'reply',
    thread,
    text: '十月也行',
  })
  await chosen.shows('十月也行')
  await typeOn('可')
  await colleague.editor.selectAfter('', '举办技能培训4场。')
  await colleague.press('Backspace')
  await chosen.shows('已不在正文里')
  await typeOn('以')
  expect(await chosen.replyBox.inputValue()).toBe('我看可以')
})

test('[soak] a form low on the screen keeps its buttons in view when it becomes a suggestion', async () => {
  const { comments, beside } = await mount(PLAN, LAPTOP)
  await comments.start('第一车间')
  await beside.field('建议修改文字').check()
  await beside.field('改为').waitFor()
  await expect.poll(() => isReachable(beside.button('发表'))).toBe(true)
})

test('[soak] thirty comments on one paragraph are folded, and each can be reached', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const { beside } = plan
  for (let count = 1; count <= 30; count++) await commentOn(plan.id, '工会组织', `第${count}条`)
  await commentOn(plan.id, '第一车间', '带上慰问品')
  await beside.expectLevel('带上慰问品', mark(plan, '第一车间'))
  await beside.expectLevel('第1条', mark(plan, '工会组织'))
  const shown = (await beside.cards.count()) - 1
  await beside.click(`这里还有 ${30 - shown} 条`)
  await beside.expectLevel(`第${shown + 1}条`, mark(plan, '工会组织'))
  await beside.next.click()
  await beside.expectLevel(`第${shown + 2}条`, mark(plan, '工会组织'))
  await expect.poll(() => beside.overlaps()).toBe(0)
})

test('after a merge, a conflict is decided beside its passage, and comments are still level', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const colleague = await plan.openAs('member')
  const { beside, editor } = plan
  await commentOn(plan.id, '第一车间', '带上慰问品')
  await plan.tab.setOffline(true)
  await plan.replace('组织', '20', '25')
  await colleague.replace('组织', '20', '30')
  await colleague.append('现将全年', FILLER)
  await expect.poll(() => storedText(plan.id)).toContain(`如下。${FILLER}`)
  await plan.tab.setOffline(false)
  await beside.expectLevel('同时修改', editor.block('工会组织'))
  await beside.expectLevel('带上慰问品', mark(plan, '第一车间'))
  await beside.card('同时修改').click()
  await expectAccessible(beside)
  await beside.conflict.click('采用')
  await beside.chosen.shows('带上慰问品')
  await expect.poll(() => colleague.editor.lines()).toContain('新建工会组织25家。')
})

test('a short card counts as read once all of it has been on screen', async () => {
  const { beside, id } = await mount(PLAN, LAPTOP)
  await commentOn(id, '工会组织', FILLER)
  await beside.card('认真听取').getByLabel('未读').waitFor()
  await commentOn(id, '技能培训', '改到九月')
  await beside.card('改到九月').waitFor()
  await beside.card('改到九月').getByLabel('未读').waitFor({ state: 'detached' })
  expect(await beside.field('未读').count()).toBe(1)
  await beside.card('认真听取').click()
  await beside.field('未读').waitFor({ state: 'detached' })
})

test('[J11] a delegate’s margin has no internal thread', async () => {
  const chair = await mount(PLAN)
  await chair.comments.add('技能培训', '私房话')
  await chair.beside.chosen.shows('刚刚')
  await commentOn(chair.id, '工会组织', '偏高')
  const { beside } = await chair.openAs('delegate')
  await beside.stepper.shows('1 条待处理')
  await expect.poll(() => beside.cards.allInnerTexts()).toEqual([expect.stringContaining('偏高')])
})

test('[soak] a long plan draws the cards near the screen, and Next reaches the others', async () => {
  const lines = Array.from(
    { length: 400 },
    (_, line) => `走访${line}号职工，${'听取意见。'.repeat(line % 20)}`,
  )
  const plan = await mount(['工会2027年工作计划', ...lines].join('\n'), LAPTOP)
  const { beside } = plan
  for (const line of [2, 200, 390]) await commentOn(plan.id, `走访${line}号`, `关于${line}号`)
  await beside.stepper.shows('3 条待处理')
  await expect.poll(() => beside.cards.count()).toBe(1)
  await plan.editor.clickEnd('走访1号')
  await plan.press('ControlOrMeta+End')
  await beside.expectLevel('关于390号', mark(plan, '390'))
  await beside.next.click()
  await beside.next.click()
  await beside.expectLevel('关于200号', mark(plan, '200'))
  await expect.poll(() => isReachable(beside.chosen.root)).toBe(true)
})
