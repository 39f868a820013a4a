import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { PlanId } from '../../shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { openKept } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays } from '../harness/offline.ts'
import type { Person } from '../harness/relayProcess.ts'
import { selectAfter } from '../harness/selecting.ts'
import { castVote, confirm, downloaded, press, pressByKeyboard, sees, wordFile } from '../harness/voting.ts'
import { choose } from '../pages/controls.ts'

const people = await inBrowser()
const { server, contextFor } = people

async function visit(person: Person, url: string, locale: string): Promise<Page> {
  const page = await (await contextFor(person, { locale })).newPage()
  await page.goto(url)
  return page
}

async function replace(page: Page, prefix: string, old: string, text: string): Promise<void> {
  await page.locator('.tiptap[contenteditable=true]').focus()
  await selectAfter(page, prefix, old)
  await page.keyboard.insertText(text)
}

test(
  'five people take a plan from import to a verified bundle and an adopted amendment',
  { timeout: 480_000 },
  async () => {
    const chair = await visit(people.chair, server.url, 'zh-CN')
    await press(chair, '导入')
    await chair
      .locator('input[type=file]')
      .setInputFiles({ name: '计划.txt', mimeType: '', buffer: Buffer.from(SCHOOL_YEAR) })
    await chair.getByRole('dialog').getByRole('button', { name: '导入', exact: true }).click()
    await chipSays(chair, /已保存/)
    const url = chair.url()
    const plan = PlanId.parse(url.split('/').at(-1))
    const english = await visit(await people.chair.bring('member', 'Ann Lee'), url, 'en')
    const traditional = await visit(await people.chair.bring('member', '陳委員'), url, 'zh-TW')
    const offline = await openKept(await contextFor(people.member, { kept: true }), people.member, plan)
    await offline.context().setOffline(true)
    await chipSays(offline, /离线/)

    // Consultation.
    await press(chair, '提交表决')
    await press(chair, '先征求意见')
    await press(chair, '开始征求意见')
    const phone = await (await contextFor(null, { width: 390, height: 844, touch: true })).newPage()
    await phone.goto((await people.chair.invite('delegate', plan)).link)
    await phone.getByRole('textbox').fill('吴代表')
    await phone.keyboard.press('Enter')
    await sees(phone, '正在征求意见')
    await selectAfter(phone, '坚持以', '教职工')
    await phone.locator('.comment-button').click()
    await phone.getByLabel('您的意见').fill('是否包括退休教师？')
    await press(phone, '发表')
    await press(chair, '提交表决')
    await sees(chair, '还有意见没有答复')
    await press(chair, '答复意见')
    await chair.getByRole('checkbox', { name: '是否包括退休教师' }).check()
    await chair.getByRole('radio', { name: '采纳', exact: true }).check()
    await press(chair, '答复所选（1）')
    await press(chair, '关闭')

    // The vote.
    await chair.getByLabel('在线记名投票').check()
    await chair.getByRole('checkbox', { name: '吴代表' }).check()
    await sees(chair, '表决名单（5 人）')
    expect(await violations(chair)).toEqual([])
    await confirm(chair)
    const code = await chair.locator('.round-card code').innerText()
    await replace(offline, '兴趣小组', '6', '8')
    await replace(offline, '不少于', '12', '15')

    await press(phone, '正文')
    await press(phone, '投票')
    await phone.getByRole('dialog').getByText(code).waitFor()
    expect(await phone.getByRole('article', { name: '表决文本' }).innerText()).toContain(
      '1、全年新建教工兴趣小组6个',
    )
    await phone.getByRole('radio', { name: '反对' }).tap()
    expect(await violations(phone)).toEqual([])
    await confirm(phone)
    await castVote(phone, '同意', '改票')
    await sees(phone, '您投了：同意')

    await pressByKeyboard(english, 'Vote')
    await english.getByRole('radio', { name: 'For' }).press('ArrowRight')
    await pressByKeyboard(english, 'Submit vote')
    await sees(english, /^Your vote: Against$/)
    expect(await violations(english)).toEqual([])
    await castVote(traditional, '棄權')
    expect(await violations(traditional)).toEqual([])

    await castVote(chair, '同意')
    await press(chair, '登记电话投票')
    await choose(chair.getByLabel('投票人'), '李老师')
    await chair.getByRole('radio', { name: '同意' }).check()
    await confirm(chair)
    await chair.getByText('已投票 5/5 人').click()
    await sees(chair, '李老师 · 同意（电话投票，主席代登记）')
    await sees(chair, '同意3票，反对1票，弃权1票')
    expect(await violations(chair)).toEqual([])
    await press(chair, '宣布结果')
    expect(await wordFile(chair, () => press(chair, '确认通过并下载'))).toContain(code)
    await press(chair, '关闭')

    // Someone without an account verifies the bundle against the code in the minutes.
    await press(chair, '校验文件')
    const bundle = await downloaded(chair, () => press(chair, '下载校验文件'))
    await press(chair, '关闭')
    const auditor = await people.visit('/verify')
    await auditor.getByLabel('校验文件').setInputFiles(await bundle.path())
    await auditor.getByLabel('校验码').fill(code)
    await press(auditor, '开始校验')
    await auditor.locator('.verify-match').waitFor()

    // The amendment: one offline edit merges, and the other clashes with the chair's.
    await press(chair, '修订')
    await confirm(chair)
    await sees(chair, '与原稿相比还没有改动')
    await replace(chair, '不少于', '12', '20')
    await expect.poll(() => chair.locator('.redline ins').allInnerTexts()).toEqual(['20'])
    await chipSays(chair, /已保存/)
    await offline.context().setOffline(false)
    await press(offline, '带入修订稿')
    await offline.waitForURL(chair.url())
    await expect
      .poll(() => offline.locator('.redline :is(del, ins)').allInnerTexts())
      .toEqual(['6', '8', '12', '20'])
    expect(await violations(offline)).toEqual([])
    await press(chair, '提交表决')
    await sees(chair, '还有“同时修改”没有确定')
    await press(chair, '去处理')
    await press(chair, '采用')
    await sees(chair, '不少于15人次')
    await press(chair, '提交表决')
    await chair.getByLabel('已开会，登记结果').check()
    await sees(chair, '应到5人')
    const amended = await wordFile(chair, () => press(chair, '确认通过并下载'))
    expect(amended).toMatch(/兴趣小组8个.*不少于15人次/s)

    await offline.getByRole('link', { name: '打开原通过稿' }).click()
    await sees(offline, '已被新通过的修订稿取代')
    expect(await wordFile(offline, () => press(offline, '下载通过稿'))).toMatch(/兴趣小组6个.*不少于12人次/s)
    expect(await offline.getByText('没赶上表决').count()).toBe(0)
  },
)
