/** Copying and alignment in a plan with every kind of formatting. */
import { expect, test } from 'vitest'
import { docOfNodes, FORMATTED_PLAN, FORMATTED_TEXT } from '../fixtures/formattedPlan.ts'
import { mount, type MountedPlan, NARROW } from './harness/mount.ts'

const line = ({ editor }: MountedPlan, text: string) => editor.find(':is(p, h2)', text).first()
const alignOf = (plan: MountedPlan, text: string): Promise<string> =>
  line(plan, text).evaluate((element) => getComputedStyle(element).textAlign)

test('writers and readers copy what the page shows, and pasting it back duplicates nothing', async () => {
  const plan = await mount(docOfNodes(FORMATTED_PLAN))
  const { editor } = plan
  const reader = await plan.openAs('delegate')
  expect((await reader.editor.copyAll()).text).toBe(FORMATTED_TEXT)
  const before = await editor.listing()
  const cut = await editor.copyAll('ControlOrMeta+x')
  expect(cut.text).toBe(FORMATTED_TEXT)
  expect(cut.html).toContain('<h2>二、每月安排</h2>\n<p class="month"><strong>三月份：</strong></p>')
  await expect.poll(() => editor.listing()).toBe('h1')
  await editor.paste(cut)
  await expect.poll(() => editor.listing()).toBe(before)
  expect((await editor.copyAll()).text).toBe(FORMATTED_TEXT)
  await expect.poll(() => alignOf(plan, '征求意见稿')).toBe('center')
})

test('a whole block is copied with its number, part of one without, and selected cells as a row', async () => {
  const plan = await mount(docOfNodes(FORMATTED_PLAN))
  const { editor } = plan
  const copied = () => expect.poll(async () => (await editor.copy()).text)
  await editor.clickEnd('每月安排')
  await plan.press('Shift+ArrowLeft')
  await copied().toBe('排')
  await plan.press('Shift+Home')
  await copied().toBe('二、每月安排')
  await editor.paste({ text: '二、每月安排' })
  await expect.poll(() => editor.listing()).toContain('h2 二、 每月安排\n')
  await line(plan, '类别').dragTo(line(plan, '项目'))
  await copied().toBe('类别\t项目')
})

test('[soak] alignment is set on desktop and phone, reaches the colleague and is kept on paste', async () => {
  const desktop = await mount(docOfNodes(FORMATTED_PLAN))
  const phone = await desktop.openAs('member', NARROW)
  await expect.poll(() => alignOf(phone, '1月8日')).toBe('right')
  await line(phone, '1月8日').click()
  await phone.toolbar.tool('格式').click()
  await phone.toolbar.button('右对齐', { pressed: true }).waitFor()
  await phone.toolbar.tool('左对齐').click()
  await expect.poll(() => alignOf(desktop, '1月8日')).toBe('left')
  await line(desktop, '每月安排').click({ clickCount: 3 })
  await desktop.toolbar.use('居中对齐')
  await expect.poll(() => alignOf(phone, '每月安排')).toBe('center')

  await desktop.editor.clickEnd('1月8日')
  await desktop.editor.paste({
    html: '<p align=center>三、保障措施</p><p style="text-align:right">专款专用。</p>',
    text: '三、保障措施\n专款专用。',
  })
  await desktop.editor.paste({
    html: '<h2>四、预算</h2><table align=center><tr><td>奖品<td align=right>八百</table>',
  })
  const aligns = await Promise.all(
    ['保障措施', '专款专用', '奖品', '八百'].map((text) => alignOf(desktop, text)),
  )
  expect(aligns).toEqual(['center', 'right', 'left', 'right'])
})
