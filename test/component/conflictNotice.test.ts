/** A member who comes back with a conflict sees it, wherever she has scrolled to. */
import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { docOfFile } from '../fixtures/formattedPlan.ts'
import { mount, PHONE } from './harness/mount.ts'

const VISITS = Array.from({ length: 30 }, (_, at) => `${at + 1}、走访第${at + 1}车间`)
const PLAN = `2027年工会工作计划
一、主要措施
3月举办读书会，4月组织健康体检（经费：6000元）。
二、月度安排
九月份：
${VISITS.join('\n')}`

/** Whether its middle is on the screen, with nothing over it. */
const isInView = (target: Locator): Promise<boolean> =>
  target.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  })

test.each([
  ['a desktop', {}],
  ['a phone', PHONE],
])(
  '[variant %$] on %s, the notice of a conflict is in view and leads to its row or its words',
  async (_, screen) => {
    const chair = await mount(docOfFile(PLAN))
    const member = await chair.openAs('member', screen)
    const { table, conflicts, editor } = member
    const [row, notice] = [table.row('健康体检'), conflicts.summary('需要确认')]
    for (const one of [chair, member]) await one.table.openTab()
    await member.tab.setOffline(true)
    await row.set('budget', '8000')
    await chair.table.row('健康体检').set('budget', '7000')
    await chair.status('saved').waitFor()
    await table.row('第30车间').root.scrollIntoViewIfNeeded()
    await member.tab.setOffline(false)

    await expect.poll(() => isInView(notice)).toBe(true)
    expect(await isInView(row.root)).toBe(false)
    await notice.click()
    await conflicts.card('8000元').click('在任务表中查看')
    await expect.poll(() => table.focused()).toBe('组织健康体检 title')
    await expect.poll(() => isInView(row.cell('budget'))).toBe(true)

    await table.showText()
    await editor.root.getByText('第30车间').scrollIntoViewIfNeeded()
    await expect.poll(() => isInView(notice)).toBe(true)
    expect(await isInView(conflicts.markers)).toBe(false)
    await notice.click()
    await conflicts.card('8000元').click('在正文中查看')
    await expect.poll(() => isInView(conflicts.markers)).toBe(true)
  },
)
