import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { loadProgress } from '../../server/features/progress/loadProgress.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { imageFile } from '../harness/images.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { withStore } from '../harness/testServer.ts'

const { server, open, visit, ...people } = await fullStack()

test(
  'three people work through a year, from adoption to the summary and the next plan',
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
    await adoption.openForm()
    await adoption.recordMeeting(3)
    await phone.goOnline()
    await expectReports(3)
    await phone.progress.pendingNote.waitFor({ state: 'detached' })

    // The outline needs no change, and a colleague's click joins the same draft.
    await progress.open()
    await chair.shell.startStep('写年终总结')
    await chair.summary.form.checkbox('插入照片').check()
    await chair.summary.form.submit()
    await chair.shows('健步走，80人参加')
    await chair.shows(/体检.*原因：医院改建/u)
    expect(await chair.editor.readings().count()).toBe(0)
    await english.progress.reportAmount('兴趣小组', 1)
    await expectReports(4)
    await english.shell.startStep('Year-end summary')
    await english.page.waitForURL(chair.url)

    // The check flags the figure that changed.
    await english.check.open()
    await english.shows('The reports now say: 5个')
    await expectAccessible(english)
    await english.click(/^Update.*兴趣小组.*4个/u)
    await chair.shows(/^5个$/u)
    const source = await progress.openSourceOf(chair.editor.find('a', '5个').first())
    await source.form.text('Ann Lee').nth(1).waitFor()
    await source.page.close()
    await phone.goto(chair.url)
    await phone.shows('這份總結根據填報紀錄起草')
    await expectAccessible(phone)

    // A second draft leaves the first alone.
    await phone.summary.redraft('另起一稿')
    await phone.summary.form.submit()
    await phone.page.waitForURL(({ href }) => href !== chair.url)
    await phone.shows(/^5个$/u)

    await adoption.openForm()
    await adoption.form.shows('原计划不能再填报或修订')
    await expectAccessible(adoption.form)
    const summary = await mammoth.convertToHtml({ buffer: await adoption.recordMeeting(3) })
    expect(summary.value).toMatch(/工会委员会2024年工作总结.*<img.*新建兴趣小组6个.*>5个</su)
    await progress.open()
    await progress.shows('已总结')
    await progress.shows('只能查看')
    expect(await progress.button('添加工作').count()).toBe(0)
    await expectAccessible(progress)

    await chair.reuse.previewNextYear()
    await chair.reuse.chooseTitle(/2025年/u)
    await chair.reuse.startDraft()
    await chair.shows('上年度：目标6个，实际5个')
    await chair.shows(/上年度结转.*医院改建/u)
    await chair.ready()
    expect(await chair.editor.content()).toMatch(/2025年工会工作计划.*举办环湖健步走/su)
    await expectAccessible(chair)
  },
)
