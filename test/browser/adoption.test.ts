import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { wordText } from '../pages/adoption.ts'

const { open, visit, leave, ...people } = await fullStack()

test(
  '[soak] five people take a plan from import to a verified bundle and an adopted amendment',
  { timeout: 480_000 },
  async () => {
    const chair = await visit(people.chair, '/')
    const { adoption } = chair
    await chair.importDialog.importFile('计划.txt', Buffer.from(SCHOOL_YEAR))
    await chair.ready()
    const plan = PlanId.parse(chair.id)
    const ann = await people.chair.bring('member', 'Ann Lee')
    const chen = await people.chair.bring('member', '陳委員')
    const offline = await open(people.member, plan)
    await offline.restartOffline()
    await offline.sync.says(/离线/u)

    // Consultation.
    const link = await chair.consultation.start()
    await chair.dialog.escape()
    const phone = await visit(null, link, PHONE)
    await phone.entry.textboxes.fill('吴代表')
    await phone.press('Enter')
    await phone.shell.stageBar.button('提意见').waitFor()
    await phone.editor.selectAfter('坚持以', '教职工')
    await phone.comments.startOnSelection()
    await phone.comments.post('是否包括退休教师？')
    await adoption.openForm()
    await chair.shows('还有意见没有答复')
    await chair.click('去答复')
    await chair.click('采纳')

    // The vote. Whoever came by the link has one only when the chair says so.
    await adoption.openForm()
    await adoption.form.radio('教代会').check()
    await adoption.form.shows('表决名单（5 人）')
    await adoption.form.checkbox('吴代表').check()
    await adoption.form.click('以后都把吴代表算作代表')
    await adoption.form.text('从征求意见的链接进来的').waitFor({ state: 'detached' })
    await adoption.form.text('表决名单（6 人）').click()
    await adoption.form.checkbox('王代表').uncheck()
    await adoption.form.shows('表决名单（5 人）')
    await expectAccessible(adoption.form)
    await adoption.form.submit()
    const code = await adoption.code()
    await offline.replace('兴趣小组', '6', '8')
    await offline.replace('不少于', '12', '15')

    await phone.click('投票')
    const ballot = phone.adoption.form
    await ballot.frozenText.waitFor()
    await expect.poll(() => phone.text(code).count()).toBe(0)
    await expect.poll(() => ballot.frozenText.innerText()).toContain('1、全年新建教工兴趣小组6个')
    await expectAccessible(ballot)
    await ballot.cast('反对')
    await phone.adoption.vote('同意', '改票')
    await phone.shows('您投了：同意')

    const english = await visit(ann, chair.url, { touch: true, locale: 'en' })
    await english.clickWithKeys('Vote')
    await english.clickWithKeys('Against')
    await english.shows(/Your vote: Against$/u)
    await expectAccessible(english)
    await leave(english)
    const traditional = await visit(chen, chair.url, { ...PHONE, locale: 'zh-TW' })
    await traditional.adoption.vote('棄權')
    await expectAccessible(traditional)
    await leave(traditional)

    await adoption.vote('同意')
    await adoption.recordPhoneVote('李老师', '同意')
    await chair.shows('已投5/5')
    await chair.shell.openDetails()
    await chair.shows('李老师 · 同意（电话投票，主席代登记）')
    await chair.shows('同意3票，反对1票，弃权1票')
    await expectAccessible(chair)
    await chair.press('Escape')
    await chair.click('宣布结果')
    await adoption.form.submit()
    expect(await wordText(await adoption.downloadAdopted())).toContain(code)

    // Someone without an account verifies the bundle against the code in the minutes.
    await chair.materials.open()
    const bundle = await chair.materials.download('存档凭证')
    await phone.page.context().clearCookies()
    await phone.goto('/verify')
    await phone.verify.code.fill(code)
    await phone.verify.check(bundle)
    await phone.verify.match.waitFor()

    // The amendment: one offline edit merges, and the other conflicts with the chair's.
    await adoption.amend()
    await chair.replace('不少于', '12', '20')
    await expect.poll(() => adoption.redline()).toEqual(['12人次', '20人次'])
    await chair.sync.says('已保存')
    await offline.goOnline()
    await offline.click('带入修订稿')
    await offline.page.waitForURL(chair.url)
    await expect.poll(() => offline.adoption.redline()).toEqual(['6个', '8个', '12人次', '20人次'])
    await expectAccessible(offline)
    await adoption.openForm()
    await chair.shows('还有“同时修改”没有确定')
    await chair.click('去确定')
    await chair.click('采用')
    await chair.shows('不少于15人次')
    await adoption.openForm()
    await adoption.form.setMethod('已开会，登记结果')
    await adoption.form.setUnanimous()
    await adoption.form.shows('应到5人')
    expect(await wordText(await adoption.form.adopt())).toMatch(/兴趣小组8个.*不少于15人次/su)

    await offline.click('修订对照')
    await offline.hyperlink('打开原通过稿').click()
    await offline.shows('已被修订稿取代')
    expect(await wordText(await offline.adoption.downloadAdopted())).toMatch(/兴趣小组6个.*不少于12人次/su)
    await expect.poll(() => offline.text('没赶上表决').count()).toBe(0)
  },
)
