import { expect, onTestFinished, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import type { MeetingChanges } from '#shared/record/meeting.ts'
import { AdoptionInfo } from '#shared/wire/adoption.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { docOfFile } from '../fixtures/formattedPlan.ts'
import { adopt, openBallot, post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { printedPages } from '../harness/pdf.ts'
import { Visitor } from '../harness/testApp.ts'
import { linkOf } from '../unit/people/guests.ts'
import { wordText } from '../pages/adoption.ts'
import { hasFocus, isReachable } from '../pages/controls.ts'
import { backend, mount, type MountedPlan, type MountOptions, mountPath, PHONE } from './harness/mount.ts'
import { asChair, intercept, serverFile, storedText, startConsultation } from './harness/setup.ts'

const PLAN = `青杨路小学工会${new Date().getFullYear() + 1}年工作计划\n一、工作目标\n1、新建兴趣小组6个。\n二、月程安排\n十月份：\n教工书画展`

/** The chair's page, in a committee of five. */
async function mountCommittee(options?: MountOptions): Promise<MountedPlan> {
  const chair = await backend().user('chair')
  await backend().user('member')
  for (const name of ['赵老师', '钱老师', '孙老师']) await backend().app.join(chair, 'member', name)
  return mount(PLAN, options)
}

async function sealedCode({ id }: MountedPlan): Promise<string> {
  const { seal } = AdoptionInfo.parse(await asChair('GET', `/plans/${id}/adoption`))
  return seal === null ? 'not sealed' : checkCodeOf(seal.fingerprint)
}

test('four buttons, by keyboard, record that five agreed and download the adopted Word file', async () => {
  const plan = await mountCommittee()
  const { adoption } = plan
  const { form } = adoption
  await expect.poll(() => adoption.primaryActions.allInnerTexts()).toEqual(['征求意见'])
  await plan.clickWithKeys('提交表决')
  await form.shows('表决名单（5 人）')
  await form.radio('已开会，登记结果').press('Space')
  await form.shows('或填写实到人数和票数')
  await expect.poll(() => form.adoptButton.isDisabled()).toBe(true)
  await form.clickWithKeys('全票通过')
  await form.shows('同意5票，反对0票，弃权0票。通过需要3票（超过应到人数的一半），票数已够。')
  await form.shows(/李老师.*不在线/u)
  await form.shows('通过后跟踪')
  await expectAccessible(form)
  const text = await wordText(await form.adoptWithKeys())
  expect(text).toContain('教工书画展')
  expect(text).toContain(await sealedCode(plan))
  await plan.materials.text(await sealedCode(plan)).waitFor()
  await expect.poll(() => hasFocus(adoption.nextStep)).toBe(true)
  await expect.poll(() => adoption.primaryActions.allInnerTexts()).toEqual(['公示'])
  // Until the end of the list, its sticky footer lies over some row.
  await plan.scroller.evaluate((main) => main.scrollTo(0, main.scrollHeight))
  await expectAccessible(plan)
  await plan.materials.backToText()
  await expect.poll(() => plan.text('校验码').count()).toBe(0)
  expect(await adoption.code()).toBe(await sealedCode(plan))
})

test('[soak] a congress of 40 stays one, and its plan needs a title', async () => {
  await backend().user('delegate')
  const plan = await mount('三月：\n1.办跳绳比赛\n春游3000元，图书2000元，合计6000元。')
  const { form } = plan.adoption
  await plan.adoption.openForm()
  await form.radio('教代会').check()
  await form.setMethod('在线记名投票')
  await form.setCounts({ 应到: 40 })
  await form.shows('其余 38 人还不能投票')
  await form.shows(/5000/u)
  await expectAccessible(form)
  await expect.poll(() => form.button('锁定正文，开始投票').isDisabled()).toBe(true)
  await form.field('计划还没有标题').fill('春季活动计划')
  await form.click('设为标题')
  await form.click('锁定正文，开始投票')
  await plan.shows('已投0/40')
  await plan.materials.open()
  expect(await wordText(await plan.materials.download('会议通知'))).toMatch(/共40人.*《春季活动计划/su)
})

test('only this plan’s guests are offered a vote, one by one, and none who is 列席', async () => {
  const chair = await backend().user('chair')
  const [id, other] = [await chair.plan(PLAN), await chair.plan(PLAN)]
  for (const [plan, name] of [
    [id, '孙来宾'],
    [id, '钱列席'],
    [other, '吴别处'],
  ] as const) {
    await startConsultation(plan)
    await new Visitor(chair.app).send('POST', '/join', { token: await linkOf(chair, plan), name })
  }
  const details = { body: 'teachers', method: 'named', observers: ['钱列席'] } satisfies MeetingChanges
  await post(chair, id, { kind: 'meeting-planned', details })
  const { adoption } = await mountPath(`/plan/${id}`)
  await adoption.openForm()
  const guests = adoption.form.root.getByRole('group', { name: '勾选有表决权的人' })
  await expect.poll(() => guests.locator('label').allInnerTexts()).toEqual(['孙来宾'])
  await guests.getByRole('checkbox').check()
  await adoption.form.shows('表决名单（2 人）')
  await expect.poll(() => adoption.form.text('吴别处').count()).toBe(0)
})

test('[soak] a printed adopted plan carries the date and the code, and a later 文号 can be added to its file', async () => {
  const plan = await mount(PLAN)
  const code = checkCodeOf((await adopt(await backend().user('chair'), PlanId.parse(plan.id))).fingerprint)
  await plan.shows('2026年1月8日通过')
  const pages = await printedPages(plan.page)
  expect(pages[0]).toContain('计划(2026年1月8日工会委员会第三次会议通过)')
  expect(pages.filter((page) => !page.includes(`校验码:${code}`))).toEqual([])

  await plan.materials.open()
  expect(await printedPages(plan.page)).toEqual(pages)
  await plan.materials.expand('补加红头和文号')
  await plan.materials.field('文号').fill('校工〔2026〕1号')
  expect(await wordText(await plan.materials.download('计划正文'))).toContain('校工〔2026〕1号')
})

test('a meeting recorded offline gives the file at once, survives a restart and is sealed with the same code', async () => {
  const plan = await mount(PLAN)
  await plan.tab.setOffline(true)
  await plan.remount()
  await plan.append('教工书画展', '暨摄影展')
  await plan.adoption.openForm()
  const text = await wordText(await plan.adoption.recordMeeting(5))
  expect(text).toContain('暨摄影展')
  await plan.remount()
  await plan.shows('通过（待同步）')
  await plan.readOnlyText.waitFor()
  await plan.tab.setOffline(false)
  await plan.adoption.nextStep.filter({ hasText: '公示' }).waitFor()
  expect(text).toContain(await sealedCode(plan))
})

test('a colleague’s edit is never adopted unseen, and the refused form comes back filled in', async () => {
  const plan = await mountCommittee()
  const { form } = plan.adoption
  const colleague = await plan.openAs('member')
  await plan.tab.setOffline(true)
  await colleague.append('教工书画展', '暨摄影展')
  await plan.adoption.openRecordForm()
  await form.setCounts({ 应到: 7, 实到: 7, 同意: 6, 反对: 1 })
  await form.adopt()
  await plan.tab.setOffline(false)
  await plan.shows('已下载的通过稿请先不要使用')
  await plan.click('重新提交')
  await form.shows('同意6票，反对1票')

  await colleague.type('和花展')
  await plan.shows('和花展')
  await form.adoptButton.click()
  await form.field('按修改后的正文提交').check()
  expect(await sealedCode(plan)).toBe('not sealed')
  expect(await wordText(await form.adopt())).toContain('暨摄影展和花展')
  await expect.poll(() => plan.text('没有生效').count()).toBe(0)
})

test('a meeting without a quorum returns the plan to draft, and its minutes say why', async () => {
  const { adoption, materials } = await mountCommittee()
  await adoption.openRecordForm()
  await adoption.form.setCounts({ 实到: 6, 同意: 6 })
  await adoption.form.shows('实到不能多于应到')
  await adoption.form.setCounts({ 实到: 2, 同意: 2 })
  await adoption.form.submit()
  await (await adoption.shell.openDetails()).text('出席人数不足，未通过').first().waitFor()
  await adoption.page.keyboard.press('Escape')
  await adoption.primaryActions.filter({ hasText: '提交表决' }).waitFor()
  await materials.open()
  expect(await wordText(await materials.download('会议记录（第1次表决，未通过）'))).toContain(
    '出席人数未达到规定人数',
  )
})

test('[soak] a withdrawn round shows its reason; the next keeps its rule and teller, who confirms the count', async () => {
  const plan = await mountCommittee()
  const { adoption } = plan
  const { form } = adoption
  await adoption.openForm()
  await form.radio('职代会').check()
  await form.shows('这条规则本来要求无记名')
  await form.setMethod('纸质表决票')
  await form.setCounts({ 应到: 30 })
  await form.setRule('职工代表大会（上海，半数以上）')
  await form.shows('《上海市职工代表大会条例》')
  await form.setMajorityBase('实到的人')
  await form.shows('此比例未引用法规')
  await form.text('在线确认票数的监票人').click()
  await form.checkbox('李老师').check()
  await expectAccessible(form)
  await form.submit()
  await adoption.withdraw('会议改期')
  await plan.shows('上次表决已撤回')
  await (await plan.shell.openDetails()).text('会议改期').waitFor()
  await plan.press('Escape')
  await plan.editableText.waitFor()

  await adoption.openForm()
  await form.submit()
  await adoption.enterTally({ 实到: 20, 同意: 11, 反对: 8, 无效票: 1 })
  await plan.shows('等待监票人确认：李老师')
  const teller = await plan.openAs('member')
  await teller.click('确认计票')
  await teller.shows('同意11票，反对8票，弃权0票，无效1票。通过需要10票（达到实到人数的一半），票数已够。')
  await teller.dialog.submit()
  expect(await wordText(await adoption.downloadAdopted())).toContain(await sealedCode(plan))
})

test('[soak] the meeting’s details are typed once, also offline, and the next plan starts from its body', async () => {
  await backend().user('delegate')
  const plan = await mountCommittee()
  const { adoption } = plan
  const { form } = adoption
  await adoption.openForm()
  await form.radio('教代会').check()
  await form.shows('表决名单（6 人）')
  await expect.poll(() => form.field('会议名称').inputValue()).toBe('青杨路小学教职工代表大会')
  await plan.tab.setOffline(true)
  await form.field('会议名称').fill('五届二次教代会')
  await form.escape()
  await plan.remount()
  await adoption.openRecordForm()
  await expect.poll(() => form.field('会议名称').inputValue()).toBe('五届二次教代会')
  await plan.tab.setOffline(false)
  expect(await wordText(await adoption.recordMeeting(6))).toContain('五届二次教代会通过')

  await expect.poll(() => sealedCode(plan)).not.toBe('not sealed')
  await plan.remount(`/plan/${await backend().createPlan(PLAN)}`)
  await adoption.openRecordForm()
  await expect.poll(() => form.field('会议名称').inputValue()).toBe('青杨路小学教职工代表大会')
})

test('[soak] the form takes the stored meeting, even if the record loads after the form opens', async () => {
  const id = await backend().createPlan(PLAN)
  await post(await backend().user('chair'), id, {
    kind: 'meeting-planned',
    details: { name: '五届二次教代会' },
  })
  const app = await mountPath('/committee')
  const formOpened = Promise.withResolvers<void>()
  await intercept(app.page, `**/api/plans/${id}/events*`, (route) =>
    formOpened.promise.then(() => route.fallback()),
  )
  await app.remount(`/plan/${id}`)
  await app.adoption.openRecordForm()
  formOpened.resolve()
  await expect.poll(() => app.adoption.form.field('会议名称').inputValue()).toBe('五届二次教代会')
})

test('[soak] an amendment’s form takes the original’s rule, even if that loads after the form opens', async () => {
  const original = await backend().createPlan(PLAN)
  const rule = PRESETS['village-representatives'].rule
  await adopt(await backend().user('chair'), original, { rule, eligible: 7 })
  const { plan: amendment } = PlanCreated.parse(await asChair('POST', `/plans/${original}/amendment`))
  const app = await mountPath('/committee')
  const { form } = app.adoption
  const formOpened = Promise.withResolvers<void>()
  await intercept(app.page, `**/api/plans/${original}/events*`, (route) =>
    formOpened.promise.then(() => route.fallback()),
  )
  await app.remount(`/plan/${amendment.id}`)
  await app.adoption.openRecordForm()
  await form.setCounts({ 实到: 7, 同意: 6, 反对: 1 })
  formOpened.resolve()
  await form.shows('到会的人达到三分之二，且同意票超过实到人数的一半')
  await form.shows('同意6票，反对1票')
})

test('[soak] a word changed in a table is one row of the table of amendments, placed by its month', async () => {
  const original = await backend().createPlan(
    docOfFile(`${PLAN}\n三、活动\n| 月份 | 内容 |\n|---|---|\n| 三月 | 举办跳绳比赛 |\n| 四月 | 春游 |`),
  )
  await adopt(await backend().user('chair'), original)
  const plan = await mountPath(`/plan/${original}`)
  await plan.adoption.amend()
  await plan.replace('举办', '跳绳', '拔河')
  await expect.poll(() => plan.adoption.redline()).toEqual(['跳绳', '拔河'])
  await plan.materials.open()
  const text = await wordText(await plan.materials.download('修订对照表'))
  expect(text.replace(/\s/gu, '')).toContain('修订后1三、活动三月举办跳绳比赛举办拔河比赛校验码')
})

test('a device with an outdated text votes only on a frozen copy that it has verified, without Web Crypto', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  const { page, adoption } = plan
  const id = PlanId.parse(plan.id)
  const voters = [await backend().user('chair'), await backend().user('member')] as const
  await page.evaluate(() => Reflect.defineProperty(crypto, 'subtle', { configurable: true }))
  onTestFinished(async () => {
    await page.evaluate(() => Reflect.deleteProperty(crypto, 'subtle'))
  })
  await plan.tab.setOffline(true)
  await (await plan.openAs('chair')).append('教工书画展', '<b>暨摄影展</b>')
  await expect.poll(() => storedText(id)).toContain('暨摄影展')
  await openBallot(voters[0], id, voters)

  // The text cannot sync, and the frozen copy is tampered with.
  plan.tab.holdOutgoing()
  await intercept(page, '**/api/**/exchange*', (route) => route.abort())
  await intercept(page, '**/api/**/frozen*', async (route) => {
    const frozen = await serverFile(
      route
        .request()
        .url()
        .replace(/^.*\/api/u, ''),
    )
    await route.fulfill({
      contentType: 'application/json',
      body: frozen.toString().replace('摄影展', '花展'),
    })
  })
  await plan.tab.setOffline(false)
  await plan.remount()
  await plan.click('投票')
  await adoption.form.alert().waitFor()
  await expect.poll(() => adoption.form.button('同意').isDisabled()).toBe(true)

  await page.unroute('**/api/**/frozen*')
  await plan.remount()
  await plan.shows('<b>暨摄影展</b>')
  await expect.poll(() => plan.editor.root.isVisible()).toBe(false)
  await adoption.vote('同意')
  await plan.shows('您投了：同意（待同步）')
})

test('[soak] an English phone shows that adoption is final, names the meeting in Chinese and can undo offline', async () => {
  const plan = await mountCommittee({ ...PHONE, width: 320, height: 640, language: 'en' })
  const { form } = plan.adoption
  await plan.adoption.openRecordForm()
  await form.setUnanimous()
  await expect.poll(() => isReachable(form.text('Adoption is final'))).toBe(true)
  await expect.poll(() => form.meetingName.inputValue()).toBe('青杨路小学工会委员会会议')
  await expectAccessible(form)
  await form.escape()
  await plan.adoption.openRecordForm()
  await plan.tab.setOffline(true)
  await form.shows('You are offline')
  await form.setMethod('Vote online by name')
  await form.click('Next: a last look')
  await expect.poll(() => isReachable(form.heading('A last look'))).toBe(true)
  await form.submit()
  await plan.shows(/voted \(not synced yet\)/u)
  await expect.poll(() => plan.header.root.evaluate((header) => header.scrollWidth)).toBe(320)
  await plan.click('Undo')
  await plan.editableText.waitFor()
})
