import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf, hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'

const QUOTES = ['第一车间', '第二车间', '第三车间']
const PLAN = [
  '工会2027年工作计划',
  ...QUOTES.flatMap((quote) => ['认真听取意见并逐条记录。'.repeat(26), `走访${quote}。`]),
].join('\n')

async function mountCommented(): Promise<MountedPlan> {
  const plan = await mount(PLAN, { ...PHONE, keyboard: 'android' })
  for (const quote of QUOTES) await commentOn(plan.id, quote, `关于${quote}`)
  await expect.poll(() => plan.comments.marks.count()).toBe(3)
  return plan
}

async function expectReading({ beside, comments, editor }: MountedPlan, quote: string): Promise<void> {
  await beside.chosen.shows(`关于${quote}`)
  await expect.poll(() => comments.activeMarks.allInnerTexts()).toEqual([quote])
  await expect.poll(() => isReachable(comments.activeMarks)).toBe(true)
  expect(await hasFocus(editor.root)).toBe(false)
}

async function setVisualViewport(
  { page }: MountedPlan,
  values: { height: number; scale: number },
): Promise<void> {
  await page.evaluate((all) => {
    for (const [name, value] of Object.entries(all))
      Object.defineProperty(visualViewport, name, { value, configurable: true })
    visualViewport?.dispatchEvent(new Event('resize'))
  }, values)
  onTestFinished(() =>
    page.evaluate(() =>
      ['height', 'scale'].forEach((name) => Reflect.deleteProperty(visualViewport ?? {}, name)),
    ),
  )
}

const KEYBOARDS = ['shrinks the page', 'covers the page']

/** `height` is what the keyboard leaves. */
async function openKeyboard(plan: MountedPlan, kind: string, height: number): Promise<void> {
  if (kind === 'covers the page') await setVisualViewport(plan, { height, scale: 1 })
  else await plan.page.setViewportSize({ width: plan.page.viewportSize()?.width ?? 0, height })
}

test('a tap on marked words or on a listed quote shows the thread below its passage, and starts no editing', async () => {
  const plan = await mountCommented()
  const { beside, comments } = plan
  await comments.marks.first().tap()
  await expectReading(plan, '第一车间')
  expect((await boxOf(beside.root)).height).toBeLessThan(PHONE.height / 3)
  await expectAccessible(plan)
  await beside.next.tap()
  await expectReading(plan, '第二车间')
  for (const quote of ['第三车间', '第一车间']) {
    await beside.button('全部').tap()
    await comments.thread(quote).quote.tap()
    await expectReading(plan, quote)
  }
})

test('[soak] somebody who is typing reads a comment with one tap, and can then edit its words', async () => {
  const plan = await mountCommented()
  const { beside, comments, editor } = plan
  const startTyping = () => editor.block('第一车间').tap({ position: { x: 300, y: 16 } })
  await startTyping()
  await comments.marks.first().tap()
  await expectReading(plan, '第一车间')
  await startTyping()
  await beside.root.waitFor({ state: 'detached' })
  await comments.marks.first().tap()
  await plan.page.keyboard.insertText('冲压')
  await expect.poll(() => editor.lines()).toContain('走访第一冲压车间。')
})

test('[soak] a tap on a commented figure shows its thread, and not the form that corrects it', async () => {
  const plan = await mount('工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。', PHONE)
  await commentOn(plan.id, '20家', '关于20家')
  await plan.comments.marks.tap()
  await expectReading(plan, '20家')
  await plan.beside.chosen.replyToggle.tap()
  await plan.beside.chosen.replyBox.waitFor()
  expect(await plan.correction.root.count()).toBe(0)
})

test.for(KEYBOARDS)(
  '[variant %$] the passage and the reply stay in view above a keyboard that %s',
  async (kind) => {
    const plan = await mountCommented()
    const { beside, comments } = plan
    const height = 460
    await comments.marks.last().tap()
    await beside.chosen.replyToggle.tap()
    await openKeyboard(plan, kind, height)
    for (const part of [beside.button('发表回复'), beside.chosen.replyBox, comments.activeMarks])
      await expect
        .poll(async () => (await boxOf(part)).bottom <= height && (await isReachable(part)))
        .toBe(true)
  },
)

test.for([
  { kind: 'covers the page', width: 844, isListed: false },
  { kind: 'shrinks the page', width: 844, isListed: false },
  { kind: 'covers the page', width: 956, isListed: false },
  { kind: 'shrinks the page', width: 844, isListed: true },
])(
  '[variant %$] a phone on its side, $width px wide, shows the box above a keyboard that $kind (in the list: $isListed)',
  async ({ kind, width, isListed }) => {
    const plan = await mount('工会2027年工作计划\n走访第一车间。', { width, height: 390, touch: true })
    const { comments } = plan
    await comments.sectionButton('全文').tap()
    if (isListed) await plan.beside.button('全部').tap()
    await comments.draft.fill('写具体')
    await openKeyboard(plan, kind, 170)
    await plan.page.keyboard.type('些')
    for (const part of isListed ? [comments.draft] : [comments.draft, comments.button('发表')])
      await expect
        .poll(async () => {
          const { y, bottom } = await boxOf(part)
          return y >= 0 && bottom <= 170 && (await isReachable(part))
        })
        .toBe(true)
  },
)

test('a pinch is not taken for a keyboard', async () => {
  const plan = await mountCommented()
  await plan.comments.marks.first().tap()
  await expectReading(plan, '第一车间')
  const before = await boxOf(plan.beside.root)
  await setVisualViewport(plan, { height: 460, scale: 1 })
  await expect.poll(async () => (await boxOf(plan.beside.root)).bottom).toBeLessThanOrEqual(460)
  await setVisualViewport(plan, { height: PHONE.height / 3, scale: 3 })
  await expect.poll(() => boxOf(plan.beside.root)).toEqual(before)
})
