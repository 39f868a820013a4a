/** The text being read stays in place while anything above it changes. */
import { expect, test } from 'vitest'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { boxOf } from '../pages/controls.ts'
import { mount, PHONE } from './harness/mount.ts'

const line = (n: number): string => `第${n}段：开展职工活动${'，走访慰问困难职工'.repeat(n % 7)}。`

test.each([
  ['at a desk', 120, {}],
  ['on a phone', 120, PHONE],
  ['in a long plan', 400, {}],
])('[variant %$][T14] the paragraph being read stays in place %s', async (_, count, options) => {
  const plan = await mount(Array.from({ length: count }, (__, n) => line(n)).join('\n'), options)
  const { editor, page, scroller } = plan
  const { doc } = await plan.backend.connect(plan.id)
  const body = doc.getXmlFragment(BODY)
  const read = editor.block('第70段')
  const top = async (): Promise<number> => {
    for (let frames = 0; frames < 4; frames++)
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
    return (await boxOf(read)).y
  }
  await read.evaluate((element) => element.scrollIntoView({ block: 'start' }))
  const before = await top()
  // The browser's own anchoring, which Safari lacks, has no part in this.
  await expect
    .poll(() => scroller.evaluate((element) => getComputedStyle(element).overflowAnchor))
    .toBe('none')

  body.delete(10, 30)
  await editor.block('第20段').waitFor({ state: 'detached' })
  await expect.poll(() => top(), { message: 'a deletion' }).toBeCloseTo(before, -0.5)

  body.insert(
    5,
    Array.from({ length: 12 }, (__, n) => paragraphOf(`新增第${n}行`)),
  )
  await editor.block('新增第11行').waitFor({ state: 'attached' })
  await expect.poll(() => top(), { message: 'an insertion' }).toBeCloseTo(before, -0.5)

  doc.transact(() => {
    body.push(body.slice(5, 17).map((element) => element.clone()))
    body.delete(5, 12)
  })
  await expect.poll(async () => (await editor.lines()).at(-1)).toBe('新增第11行')
  await expect.poll(() => top(), { message: 'a move' }).toBeCloseTo(before, -0.5)

  const notice = await scroller.evaluateHandle((element) => {
    const added = Object.assign(document.createElement('p'), { textContent: '通知' })
    element.prepend(added)
    return added
  })
  await expect.poll(() => top(), { message: 'a notice' }).toBeCloseTo(before, -0.5)
  await notice.evaluate((element) => element.remove())
})

test.each([
  ['off the screen', '第3段'],
  ['on the screen', '第69段'],
])('[variant %$][T14] a tapped line stays in place when the cursor leaves a line %s', async (_, left) => {
  const { editor, page } = await mount(Array.from({ length: 120 }, (__, n) => line(n)).join('\n'), PHONE)
  await editor.block(left).tap()
  await editor.block(left).and(page.locator('[data-cursor]')).waitFor()
  const tapped = editor.block('第70段')
  await tapped.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
  const before = await boxOf(tapped)
  await tapped.tap()
  await expect.poll(async () => (await boxOf(tapped)).height).toBeGreaterThan(before.height)
  expect((await boxOf(tapped)).y).toBeCloseTo(before.y, -0.5)
})

test.each([
  ['far above', 20, 60],
  ['just above', 230, 60],
  ['across several screens', 100, 95],
])(
  '[variant %$] in a long plan it stays when a section is deleted %s, and when a merge arrives',
  async (_, start, length) => {
    const plan = await mount(Array.from({ length: 400 }, (__, n) => line(n)).join('\n'))
    const { editor, page } = plan
    const { doc } = await plan.backend.connect(plan.id)
    const body = doc.getXmlFragment(BODY)
    const read = editor.block('第300段')
    const top = async (): Promise<number> => {
      for (let frames = 0; frames < 6; frames++)
        await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
      return (await boxOf(read)).y
    }
    for (let tries = 0; tries < 2; tries++) {
      await read.evaluate((element) => element.scrollIntoView({ block: 'start' }))
      await top()
    }
    const before = await top()

    body.delete(start, length)
    await editor.block(`第${start + 5}段`).waitFor({ state: 'detached' })
    await expect.poll(() => top(), { message: 'a deletion' }).toBeCloseTo(before, -0.5)

    doc.transact(() => {
      body.delete(150, 40)
      body.insert(
        100,
        Array.from({ length: 150 }, (__, n) => paragraphOf(`新增第${n}行`)),
      )
      body.delete(3, 10)
    })
    await editor.block('新增第149行').waitFor({ state: 'attached' })
    await expect.poll(() => top(), { message: 'a merge' }).toBeCloseTo(before, -0.5)
  },
)
