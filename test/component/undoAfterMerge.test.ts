import { expect, test } from 'vitest'
import { mount } from './harness/mount.ts'

test('[T5] after a merge, undo keeps a figure and a deletion that a colleague made too', async () => {
  const chair = await mount('2027年工作计划\n活动经费3000元。\n暂不组织春游。\n另行通知。')
  const member = await chair.openAs('member')
  await member.tab.setOffline(true)
  await member.editor.selectAfter('另行通知。')
  await member.editor.compose('tz')
  await member.page.keyboard.insertText('特此通知。')
  for (const [prefix, old, typed] of [
    ['经费', '3000', '5000'],
    ['', '暂不', ''],
  ] as const)
    for (const plan of [member, chair]) {
      await plan.editor.selectAfter(prefix, old)
      // A composition starts an undo step.
      await plan.editor.compose('x')
      await (typed === '' ? plan.editor.compose('') : plan.page.keyboard.insertText(typed))
    }
  await chair.ready()
  await member.tab.setOffline(false)
  await chair.editor.block('特此通知').waitFor()
  await member.pressTimes('ControlOrMeta+z', 2)
  await member.text('其他人已修改此处').waitFor()
  await member.press('ControlOrMeta+z')
  await expect
    .poll(() => chair.editor.lines())
    .toEqual(['2027年工作计划', '活动经费5000元。', '组织春游。', '另行通知。'])
})
