import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { PHONE } from '../../../harness/device.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { imageFile } from '../../../harness/images.ts'
import { YEAR_PLAN } from '../../../harness/progress.ts'
import { withStore } from '../../../harness/testServer.ts'

const { server, open, visit, ...people } = await fullStack()

test(
  '[soak] three people work through a year, from adoption to the summary and the next plan',
  { timeout: 480_000 },
  async () => {
    // A past year, so that everything is due whenever the test runs.
    const plan = await people.chair.createPlan(YEAR_PLAN.replace('2026', '2024'))
    const expectReports = (count: number) =>
      expect
        .poll(() => withStore(server, async (store) => (await loadProgress(store, plan))?.reports.length))
        .toBe(count)
    const chair = await open(people.chair, plan)
    const { adoption, progress } = chair
    await adoption.openForm()
    await adoption.recordMeeting(3)

    // A phone reports offline, with a photo.
    const phone = await visit(people.member, '/', { ...PHONE, locale: 'zh-TW' })
    await phone.progress.row('健步走').waitFor()
    await phone.goOffline()
    await phone.progress.row('健步走').tap()
    await phone.progress.form.note.fill('80人参加')
    await phone.progress.form.attach({ '合影.png': imageFile('png') })
    await phone.shows('合影.png')
    await phone.progress.form.shareFiles.check()
    await phone.progress.form.submit()

    const ann = await people.chair.bring('member', 'Ann Lee')
    const english = await visit(ann, `/plan/${plan}/progress#goal`, { locale: 'en' })
    await english.progress.reportAmount('兴趣小组', 4)
    await progress.open()
    await progress.postpone('体检', '医院改建')
    await expectReports(2)

    // The amendment rewords the item whose report is still on the phone.
    await progress.backToPlan()
    await adoption.amend()
    await chair.replace('举办', '女职工', '环湖')
    await chair.sync.says('已保存')
    const amended = chair.id
    await adoption.openForm()
    await adoption.recordMeeting(3)
    await phone.goOnline()
    await expectReports(3)
    await phone.progress.pendingNote.waitFor({ state: 'detached' })

    // A colleague's click joins the same draft.
    await progress.open()
    await chair.shell.startStep('写年终总结')
    await chair.summary.form.field('存在的不足').fill('活动形式还比较单一')
    await chair.page.reload()
    await chair.shell.startStep('写年终总结')
    await chair.summary.form.checkbox('插入照片').check()
    await chair.summary.form.checkbox('统计表').check()
    await chair.summary.draftByHand()
    await chair.shows('健步走，80人参加')
    await chair.shows('活动形式还比较单一')
    await chair.shows(/体检.*原因：医院改建/u)
    await chair.ready()
    await expect.poll(() => chair.editor.readings().count()).toBe(0)
    await english.progress.reportAmount('兴趣小组', 1)
    await expectReports(4)
    // The header is replaced when the page's next poll finds the amendment.
    await expect.poll(() => english.shell.tab('Text').getAttribute('href')).toContain(amended)
    await english.shell.startStep('Year-end summary')
    await english.page.waitForURL(chair.url)

    // The check lists the report that came after the draft, and changes nothing.
    await english.summary.click('Show')
    await english.shows(/兴趣小组6个；尚未达标；实际5个/u)
    await expectAccessible(english)
    await chair.replace('', '4个', '5个')
    await english.click('Dealt with')
    await chair.summary.shows(/^有 \d+ 处请对照填报确认/u)
    await phone.goto(chair.url)
    await phone.shows('請對照填報確認')
    await expectAccessible(phone)

    // A second draft leaves the first alone.
    await phone.summary.click('另起一稿')
    await phone.summary.draftByHand()
    await phone.page.waitForURL(({ href }) => href !== chair.url)
    await phone.shows('尚未达标，5个')

    await adoption.openForm()
    await adoption.form.shows('原计划不能再填报或修订')
    await expectAccessible(adoption.form)
    const summary = await mammoth.convertToHtml({ buffer: await adoption.recordMeeting(3) })
    expect(summary.value).toMatch(/工会委员会2024年工作总结.*<img.*新建兴趣小组6个.*>5个</su)
    await progress.open()
    await progress.shows('已总结')
    await progress.shows('只能查看')
    await expect.poll(() => progress.button('添加工作').count()).toBe(0)
    await expectAccessible(progress)

    await chair.reuse.previewNextYear()
    await chair.reuse.chooseTitle(/2025年/u)
    await chair.reuse.startDraft()
    await chair.shows('上年度：目标6个，实际5个')
    await chair.shows(/上年度结转.*医院改建/u)
    await chair.ready()
    await expect.poll(() => chair.editor.content()).toMatch(/2025年工会工作计划.*举办环湖健步走/su)
    await expectAccessible(chair)
  },
)
