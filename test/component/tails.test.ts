import { expect, test } from 'vitest'
import { type MountedPlan, mount } from './harness/mount.ts'

const CHINESE =
  '2026年工作计划\n一、月度安排\n三月份：\n1、春游（负责人：王芳；经费：300元）\n2、棋赛（室内）'
const ENGLISH = 'Work plan 2026\nCalendar\nJune:\n1. Summer fair (Lead: Tom; Budget: £500)\n2. Quiz (indoors)'

const quietText = async ({ editor }: MountedPlan): Promise<string> =>
  (await editor.find('.tail').allTextContents()).join('').trim()

test.each([
  [CHINESE, '（负责人：王芳；经费：300元）'],
  [ENGLISH, '(Lead: Tom; Budget: £500)'],
])(
  '[variant %$] a labelled tail is quieter than its sentence, also for a reader: %#',
  async (source, tail) => {
    const plan = await mount(source, { role: 'delegate' })
    await expect.poll(() => quietText(plan)).toBe(tail)
    const colours = await plan.editor
      .find('.tail')
      .first()
      .evaluate((span) => [span, span.closest('p') ?? span].map((one) => getComputedStyle(one).color))
    expect(colours[0]).not.toBe(colours[1])
  },
)

test('an input method composes inside a tail and after it', async () => {
  const plan = await mount(CHINESE)
  await expect.poll(() => quietText(plan)).toContain('王芳')
  for (const [after, letters, chosen] of [
    ['王芳', 'lihong', '、李红'],
    ['300元）', 'deng', '等'],
  ] as const) {
    await plan.editor.selectAfter(after)
    await plan.editor.compose(letters.slice(0, 2))
    await plan.editor.compose(letters)
    await plan.page.keyboard.insertText(chosen)
  }
  await expect.poll(() => plan.editor.listing()).toContain('春游（负责人：王芳、李红；经费：300元）等')
  await expect.poll(() => quietText(plan)).toBe('（负责人：王芳、李红；经费：300元）')
})
