import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { startOffice } from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor } from '../harness/testServer.ts'
import { hasFcitx, startDisplay } from './display.ts'
import { EDITOR, hasBrowser, HOST, loginLink, startTab } from './driver.ts'

for (const name of ['Firefox', 'Chromium'] as const)
  test.skipIf(!hasFcitx || !hasBrowser(name))(
    `real fcitx5 pinyin in ${name} (needs the packages in docs/develop/testing.md) types, replaces, suggests and mentions`,
    async () => {
      const server = await startOffice(HOST)
      const chair = await foundCommittee(server)
      for (const member of ['李老师', '张老师']) await chair.bring('member', member)
      const plan = await chair.createPlan(SCHOOL_YEAR)
      const display = await startDisplay()
      const tab = await startTab(name, tempFolder(), display.env)
      await tab.signIn(await loginLink(chair))
      await tab.page.goto(`${server.origin}/plan/${plan}`)
      await tab.page.locator(`${EDITOR} > *`).click()

      const typeOver = async (prefix: string, text: string, pinyin: string): Promise<void> => {
        await tab.selectAfter(prefix, text)
        await display.ready()
        await display.type(`${pinyin} `)
      }
      /** Waits for the server to have these words. No letter may be left from a composition. */
      const saved = async (...phrases: string[]): Promise<void> => {
        for (const phrase of phrases) await expect.poll(() => textFor(chair, plan)).toContain(phrase)
        expect(await tab.text(EDITOR)).not.toMatch(/[a-z]/u)
      }

      await typeOver('教工书画展', '', 'huodong')
      await saved('>教工书画展活动<')
      await typeOver('教工', '羽毛球', 'lanqiu')
      await saved('>教工篮球比赛，经费3000元<')

      // From January's first task up into its heading, where she replaces 一月份：.
      await tab.selectAfter('走访慰问离退休')
      for (const key of ['ArrowUp', 'End', 'Backspace', 'Backspace', 'Backspace', 'Backspace'] as const)
        await tab.page.keyboard.press(key)
      await display.ready()
      await display.type('eryue \n')
      await saved('monthHeading="二月\n" months="2"')
      await display.type('huodong ')
      await saved('>活动<')
      await tab.page.click('.month-heading')
      await tab.page.keyboard.type('-3月')
      await tab.page.keyboard.press('ArrowDown')
      await saved('months="2,3"')

      await tab.click('更多', '.plan-header')
      await tab.click('建议模式')
      await tab.shows('.suggesting-bar', '提交')
      await typeOver('新会员入会', '', 'huodong')
      await tab.shows('.draft-added', '活动')
      await typeOver('春季', '趣味', 'tianjing')
      await tab.shows('.draft-added', '田径')
      await tab.click('提交', '.suggesting-bar')
      await tab.shows('[role=dialog]', '提交 2 条建议')
      await tab.click('提交', '[role=dialog]')
      await tab.shows('.thread', '田径')
      await saved('>新会员入会<', '>教工春季趣味运动会<')
      await tab.click('全部采纳')
      await saved('>新会员入会活动<', '>教工春季田径运动会<')

      await tab.startComment('坚持以', '教职工')
      await display.ready()
      await display.type('@')
      await tab.shows('.mention-list', '李老师')
      // The first Enter commits the letters, and the second takes the name that they find.
      const composition = await tab.page.evaluateHandle(() => {
        const state = { endedAt: Infinity }
        addEventListener('compositionend', ({ timeStamp }) => (state.endedAt = timeStamp))
        return state
      })
      await display.type('zhang\n')
      // For 100 ms after a composition, an Enter counts as the input method's (client/lib/ime.ts).
      await tab.page.waitForFunction(({ endedAt }) => performance.now() - endedAt > 200, {}, composition)
      await expect.poll(() => tab.text('.mention-list')).toBe('张老师')
      await display.type('\nhuodong ')
      await expect.poll(() => tab.page.$eval('textarea:focus', ({ value }) => value)).toBe('@张老师 活动')
      await tab.click('发表')
      await tab.shows('.thread', '@张老师 活动')
    },
  )
