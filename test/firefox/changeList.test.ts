/** The first list of changes, with keys and pinyin from a virtual screen. */
import { expect, test } from 'vitest'
import { startOffice } from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { CHANGE_LISTS, type Hands, makeChange } from '../harness/revisions/changeList.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { hasFcitx, startDisplay } from './display.ts'
import { EDITOR, hasBrowser, HOST, loginLink, startTab } from './driver.ts'

/** The keys for each text of the list. A space takes the first candidate, and \b deletes the rest of a word that was typed for its first character. */
const PINYIN: Record<string, string> = {
  公布上年账目: 'gongbu shangnian zhangmu ',
  '新教工入会率达到100%': 'xin jiaoshi \bgongzuo \bruhui lv dadao 100%',
  给退休教师: 'gei tuixiu jiaoshi ',
  '，': ',',
  '5月': '5yuefen \b',
  '1、青年教师联谊': '1\\qingnian jiaoshi lianyi ',
  '趣味运动会，孙磊负责，1500元': 'quwei yundonghui ,sunzi \bleiluo \bfuze ,1500yuan ',
  '10月': '10yuefen \b',
  '6月：举行拔河': '6yuefen \b:juxing badiao \bheliu \b',
  起草明年: 'qicao mingnian ',
  的工作要点: 'de gongzuo yaodian ',
  周丽: 'zhouwei \blijiang \b',
  '五、保障措施': 'wuyue \b\\baozhang cuoshi ',
  '1、每季度检查进度': '1\\meijidu jiancha jindu ',
  活动经费及时公开: 'huodong jingfei jizao \bshijian \bgongkai ',
}
const X_KEYS: Record<string, string> = { Control: 'ctrl', Enter: 'Return', Backspace: 'BackSpace' }

test.skipIf(!hasFcitx || !hasBrowser('Firefox'))(
  'twenty changes with fcitx5 pinyin in Firefox (needs the packages in docs/develop/testing.md) give what their author expects',
  async () => {
    const { plan, changes } = CHANGE_LISTS[0] ?? expect.unreachable()
    const server = await startOffice(HOST)
    const chair = await foundCommittee(server)
    const id = await chair.createPlan(plan[0] ?? '')
    const display = await startDisplay()
    const tab = await startTab('Firefox', tempFolder(), display.env)
    const { page } = tab
    const ready = () => page.waitForSelector('.save-chip[data-kind=saved]')
    await tab.signIn(await loginLink(chair))
    await page.goto(`${server.origin}/plan/${id}`)
    await page.waitForSelector(`${EDITOR} > *`)
    await page.waitForSelector('.writing-tools')
    await tab.append(plan[0] ?? '', ['', ...plan.slice(1)].join('\n'))
    const hands: Hands = {
      evaluate: (run, argument) => page.evaluate(run as never, argument),
      click: async ({ x, y }, withShift) => {
        if (withShift) await page.keyboard.down('Shift')
        await page.mouse.click(x, y)
        if (withShift) await page.keyboard.up('Shift')
      },
      press: (keys) => display.press(keys.replace(/\w+/gu, (key) => X_KEYS[key] ?? key.replace('Arrow', ''))),
      type: async (text) => {
        await display.ready()
        await display.type(PINYIN[text] ?? text)
      },
      button: (name) => tab.click(name),
      comment: async (text) => {
        await page.locator('.comment-button').click()
        await (await page.waitForSelector('textarea:focus'))?.type(text)
        await tab.click('发表')
        await tab.shows('.thread', text)
      },
      reload: async () => {
        await ready()
        await page.reload()
        await page.waitForSelector('.writing-tools')
      },
    }
    for (const change of changes) await makeChange(hands, change)
  },
)
