import { readFileSync } from 'node:fs'
import mammoth from 'mammoth'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { loadProgress } from '../../server/progress/loadProgress.ts'
import { violations } from '../harness/axe.ts'
import { beside } from '../harness/testServer.ts'
import { imageFile } from '../harness/images.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays } from '../harness/offline.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { selectAfter } from '../harness/selecting.ts'
import { storeOn } from '../harness/store.ts'
import { confirm, downloaded, enterCount, press, sees } from '../harness/voting.ts'

const people = await inBrowser()
const { server, contextFor } = people

const row = (page: Page, name: string) => page.getByRole('button', { name }).last()
const expectAccessible = async (page: Page) => expect(await violations(page)).toEqual([])

/** Completes the open form, and returns the adopted Word file as HTML. */
async function recordMeeting(page: Page): Promise<string> {
  await enterCount(page, '应到', 3)
  const file = await downloaded(page, () => press(page, '确认通过并下载'))
  await press(page, '关闭')
  return (await mammoth.convertToHtml({ buffer: readFileSync(await file.path()) })).value
}

test(
  'three people live a year, from adoption to the summary and the next plan',
  { timeout: 480_000 },
  async () => {
    // A past year, so that everything is due whenever the test runs.
    const plan = await people.chair.createPlan(YEAR_PLAN.replace('2026', '2024'))
    const progressUrl = `${server.url}/plan/${plan}/progress`
    const expectReports = (count: number) =>
      expect
        .poll(() => beside(server, async (db) => (await loadProgress(storeOn(db), plan))?.reports.length))
        .toBe(count)
    const chair = await people.open(people.chair, plan)
    await press(chair, '提交表决')
    await recordMeeting(chair)

    // A phone reports offline, with a photo.
    const phone = await (
      await contextFor(people.member, { width: 390, height: 844, touch: true, kept: true, locale: 'zh-TW' })
    ).newPage()
    await phone.goto(server.url)
    await row(phone, '健步走').waitFor()
    await phone.evaluate(() => navigator.serviceWorker.ready.then(() => null))
    await phone.context().setOffline(true)
    await phone.reload()
    await row(phone, '健步走').tap()
    await phone.getByLabel('情況說明').fill('80人参加')
    await phone
      .locator('input[type=file]')
      .setInputFiles({ name: '合影.png', mimeType: 'image/png', buffer: imageFile('png') })
    await sees(phone, '合影.png')
    await confirm(phone)

    const english = await (
      await contextFor(await people.chair.bring('member', 'Ann Lee'), { locale: 'en' })
    ).newPage()
    await english.goto(`${progressUrl}#goal`)
    const reportClubs = async (count: number): Promise<void> => {
      await row(english, '兴趣小组').click()
      await english.getByRole('spinbutton').first().fill(String(count))
      await confirm(english)
    }
    await reportClubs(4)

    await press(chair, '执行情况')
    await row(chair, '体检').click()
    await chair.getByRole('radio', { name: '已延期' }).check()
    await chair.getByLabel('原因').fill('医院改建')
    await confirm(chair)
    await expectReports(2)

    // The amendment rewords the item whose report is still on the phone.
    await chair.getByRole('link', { name: '计划正文' }).click()
    await press(chair, '修订')
    await confirm(chair)
    await sees(chair, '与原稿相比还没有改动')
    await chair.locator('.tiptap[contenteditable=true]').focus()
    await selectAfter(chair, '举办', '女职工')
    await chair.keyboard.insertText('环湖')
    await chipSays(chair, /已保存/)
    await press(chair, '提交表决')
    await recordMeeting(chair)
    await phone.context().setOffline(false)
    await expectReports(3)
    await phone.locator('.progress-pending').waitFor({ state: 'detached' })

    // One click drafts the summary; a colleague's click joins the same draft.
    await press(chair, '执行情况')
    await press(chair, '起草年终总结')
    await sees(chair, '举办了环湖健步走，80人参加')
    await sees(chair, '“组织职工体检”已延期，原因是医院改建')
    expect(await chair.locator('.tiptap .chips').count()).toBe(0)
    await reportClubs(1)
    await expectReports(4)
    await row(english, 'year-end summary').click()
    await english.waitForURL(chair.url())

    // The check flags the figure that changed, and the gap that follows from it.
    await sees(english, 'The reports now say: 5个')
    await expectAccessible(english)
    for (const name of [/^Update.*4个/u, /^Update.*还差2个/u])
      await english.getByRole('button', { name }).click()
    await sees(chair, '新建兴趣小组5个，未达到6个的目标')
    await sees(chair, '还差1个')
    await chair.locator('.tiptap a', { hasText: '5个' }).click()
    const [source] = await Promise.all([
      chair.context().waitForEvent('page'),
      chair.locator('.link-tools a').click(),
    ])
    await source.getByRole('dialog').getByText('Ann Lee').nth(1).waitFor()
    await source.close()
    await phone.goto(chair.url())
    await sees(phone, '這份總結根據填報紀錄起草')
    await expectAccessible(phone)

    // A second draft needs confirming, and leaves the first alone.
    await press(phone, '依最新填報另起一稿')
    await phone.getByRole('alertdialog').locator('.primary').tap()
    await phone.waitForURL(({ href }) => href !== chair.url())
    await sees(phone, '新建兴趣小组5个')

    await press(chair, '提交表决')
    await sees(chair, '原计划不能再填报或修订')
    await expectAccessible(chair)
    expect(await recordMeeting(chair)).toMatch(/2024年工会工作总结.*新建兴趣小组5个.*<img/su)
    await press(chair, '执行情况')
    await sees(chair, '已总结')
    await row(chair, '打开年终总结').waitFor()
    expect(await row(chair, '添加工作').count()).toBe(0)
    await expectAccessible(chair)

    await press(chair, '起草下一年度计划')
    await press(chair, '开始起草')
    await sees(chair, '上年度：目标6个，实际5个')
    await sees(chair, /上年度结转.*医院改建/u)
    expect(await chair.locator('.tiptap').innerText()).toMatch(/2025年工会工作计划.*举办环湖健步走/su)
    await expectAccessible(chair)
  },
)
