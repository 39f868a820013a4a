import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'
import { hasFocus } from '../pages/controls.ts'

const { chair, member, open } = await fullStack()

test('[W15][J7] a member deletes most of the plan by mistake, and the chair restores it with its comments', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [colleague, desk] = [await open(member, plan), await open(chair, plan)]
  const { comments, history, editor } = desk
  const before = await editor.lines()
  await comments.open()
  for (const [section, text] of [
    ['二、工作目标', '请列出负责人'],
    ['四、月程安排', '六月太满'],
  ] as const) {
    await comments.startOnSection(section)
    await comments.post(text)
    await comments.thread(text).root.waitFor()
  }

  await colleague.append('实现安全生产零事故', '——年底考核')
  await colleague.editor.clickEnd('全年新建教工兴趣小组')
  await colleague.press('ControlOrMeta+Shift+End', 'Delete')
  await expect.poll(async () => (await editor.lines()).length).toBeLessThan(10)
  const damaged = await editor.lines()
  await comments.orphans.waitFor()

  await history.open()
  await history.deletions.shows('删除：李老师')
  await history.deletions.click('删除前的全文')
  await history.changes.item('教工书画展').text('删去').waitFor()
  await expect.poll(() => history.deleted.filter({ hasText: '——年底考核' }).count()).toBe(1)
  await expectAccessible(history)
  const confirmation = await history.startRestore()
  await confirmation.shows('现在的正文先存入历史')
  await expectAccessible(confirmation)
  await confirmation.submit()
  await history.shows('已还原')
  const restored = before.map((line) => line.replace('零事故。', '零事故。——年底考核'))
  await expect.poll(() => editor.lines()).toEqual(restored)
  await expect.poll(() => colleague.editor.lines()).toEqual(restored)
  await expect.poll(() => hasFocus(history.status)).toBe(true)
  await history.version('周主席还原之前').waitFor()
  await comments.open()
  await expect
    .poll(() => comments.listing())
    .toEqual(['二、工作目标', '请列出负责人', '四、月程安排', '六月太满'])
  await expect.poll(() => comments.sectionButton('二、工作目标').innerText()).toBe('1')
  await expect.poll(() => comments.orphans.count()).toBe(0)

  await editor.root.focus()
  await desk.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(damaged)
  await desk.press('ControlOrMeta+Shift+z')
  await expect.poll(() => colleague.editor.lines()).toEqual(restored)
})
