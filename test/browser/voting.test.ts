import { expect, test } from 'vitest'
import { codeOf } from '../../shared/adoption/code.ts'
import { PRESETS } from '../../shared/adoption/presets.ts'
import { AdoptionInfo } from '../../shared/wire/adoption.ts'
import { PlanCreated } from '../../shared/wire/api.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt, openBallot } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { clickEnd, inReach, openKept } from '../harness/browser.ts'
import { textFor } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, reload } from '../harness/offline.ts'
import { castVote, confirm, enterCount, press, pressByKeyboard, sees, wordFile } from '../harness/voting.ts'
import { choose } from '../pages/controls.ts'

const { chair, member, open, contextFor } = await inBrowser()
for (const name of ['赵老师', '钱老师', '孙老师']) await chair.bring('member', name)

async function sealedCode(plan: string): Promise<string> {
  const { seal } = AdoptionInfo.parse(await (await chair.request('GET', `/plans/${plan}/adoption`)).json())
  return seal === null ? 'not sealed' : codeOf(seal.fingerprint)
}

test('two buttons, by keyboard, record that five agreed and hand over the adopted Word file', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await open(chair, plan)
  expect(await page.locator('.primary:visible').allInnerTexts()).toEqual(['提交表决'])
  await pressByKeyboard(page, '提交表决')
  await sees(page, '同意5票，反对0票，弃权0票。同意须超过应到人数的1/2，即至少3票，已达到。')
  await sees(page, '4 位起草人不在线')
  await sees(page, /检查发现 \d+ 处/)
  expect(await violations(page)).toEqual([])
  const text = await wordFile(page, () => pressByKeyboard(page, '确认通过并下载'))
  expect(text).toContain('教工书画展')
  expect(text).toContain(await sealedCode(plan))
  await pressByKeyboard(page, '关闭')
  await page
    .getByRole('region', { name: '已通过' })
    .getByText(await sealedCode(plan))
    .waitFor()
  await page.locator('.plan-header .primary:focus').waitFor()
  await expect.poll(() => page.locator('.primary:visible').allInnerTexts()).toEqual(['下载通过稿'])
  expect(await violations(page)).toEqual([])
})

test('a meeting recorded offline gives the file at once, survives a reload and is sealed with the same code', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(chair, { kept: true })
  const page = await openKept(context, chair, plan)
  await context.setOffline(true)
  await reload(page)
  await clickEnd(page, '教工书画展')
  await page.keyboard.insertText('暨摄影展')
  await press(page, '提交表决')
  await enterCount(page, '应到', 5)
  const text = await wordFile(page, () => press(page, '确认通过并下载'))
  expect(text).toContain('暨摄影展')
  await reload(page)
  await sees(page, '已通过（待同步）')
  await page.locator('.tiptap[contenteditable=false]').waitFor()
  await context.setOffline(false)
  await page.getByRole('heading', { name: '已通过', exact: true }).waitFor()
  expect(text).toContain(await sealedCode(plan))
})

test('a colleague’s edit is never adopted unseen, and the refused form comes back filled in', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await openKept(await contextFor(chair, { kept: true }), chair, plan)
  const colleague = await open(member, plan)
  await page.context().setOffline(true)
  await chipSays(page, /离线/)
  await clickEnd(colleague, '教工书画展')
  await colleague.keyboard.insertText('暨摄影展')
  await press(page, '提交表决')
  await enterCount(page, '应到', 7)
  await enterCount(page, '反对', 1)
  await wordFile(page, () => press(page, '确认通过并下载'))
  await page.context().setOffline(false)
  await sees(page, '已下载的通过稿请先不要使用')
  await press(page, '重新提交')
  await sees(page, '同意6票，反对1票')

  await colleague.keyboard.insertText('和花展')
  await sees(page, '和花展')
  await press(page, '确认通过并下载')
  await page.getByLabel('按修改后的正文提交').check()
  expect(await sealedCode(plan)).toBe('not sealed')
  expect(await wordFile(page, () => press(page, '确认通过并下载'))).toContain('暨摄影展和花展')
  expect(await page.getByText('没有生效').count()).toBe(0)
})

test('failed and withdrawn rounds return to draft with their reasons; a teller confirms a secret ballot', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await open(chair, plan)
  await press(page, '提交表决')
  await enterCount(page, '实到', 6)
  await sees(page, '实到不能多于应到')
  await enterCount(page, '实到', 2)
  await confirm(page)
  await page.getByText('上次表决：出席人数不足，未通过').click()
  await press(page, '会议材料包')
  expect(await wordFile(page, () => press(page, '会议记录'))).toContain('表决结果：出席人数不足，未通过')
  await press(page, '关闭')
  await page.getByText('上次表决').click()

  await press(page, '提交表决')
  await page.getByLabel('先定稿，再开会').check()
  await enterCount(page, '应到', 30)
  await page.getByText('表决规则：').click()
  await choose(page.getByLabel('常用规则'), '职工代表大会（过半数）')
  await sees(page, '《浙江省企业民主管理条例》')
  await choose(page.getByRole('group', { name: '同意票数' }).getByLabel('基数'), '实到')
  await sees(page, '表决规则：自定义')
  await page.getByRole('checkbox', { name: '李老师' }).check()
  expect(await violations(page)).toEqual([])
  await confirm(page)
  await press(page, '撤回表决')
  await page.getByLabel('撤回原因').fill('会议改期')
  await confirm(page)
  await sees(page, '上次表决：已撤回 · 会议改期')
  await page.locator('.tiptap[contenteditable=true]').waitFor()

  await press(page, '提交表决')
  await page.getByLabel('先定稿，再开会').check()
  await confirm(page)
  await press(page, '录入票数')
  await enterCount(page, '实到', 20)
  await enterCount(page, '反对', 8)
  await enterCount(page, '无效票', 1)
  await confirm(page)
  await sees(page, '等待监票人确认：李老师')
  const teller = await open(member, plan)
  await press(teller, '确认计票')
  await sees(teller, '同意11票，反对8票，弃权0票，无效1票。同意须超过实到人数的1/2，即至少11票，已达到。')
  await confirm(teller)
  expect(await wordFile(page, () => press(page, '下载通过稿'))).toContain(await sealedCode(plan))
})

test('an amendment’s form takes the original’s rule even if that loads after the form opens', async () => {
  const original = await chair.createPlan(SCHOOL_YEAR)
  await adopt(chair, original, { rule: PRESETS['village-representatives'].rule, eligible: 7 })
  const response = await chair.request('POST', `/plans/${original}/amendment`)
  const { plan } = PlanCreated.parse(await response.json())
  const page = await (await contextFor(chair)).newPage()
  const formOpened = Promise.withResolvers<undefined>()
  await page.route(`**/api/plans/${original}/events*`, (route) =>
    formOpened.promise.then(() => route.continue()),
  )
  await page.goto(`${chair.server.url}/plan/${plan.id}`)
  await press(page, '提交表决')
  await enterCount(page, '反对', 1)
  formOpened.resolve(undefined)
  await sees(page, '表决规则：村民代表会议')
  await sees(page, '同意6票，反对1票')
})

test('a device with an older text votes only on a frozen copy that it has verified, without Web Crypto', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await open(member, plan)
  await page.addInitScript(() => Reflect.deleteProperty(Crypto.prototype, 'subtle'))
  await page.routeWebSocket(/sync/, (socket) => socket.close())
  await page.route('**/api/**/exchange*', (route) => route.abort())
  await reload(page)
  const writer = await open(chair, plan)
  await clickEnd(writer, '教工书画展')
  await writer.keyboard.insertText('<b>暨摄影展</b>')
  await expect.poll(() => textFor(chair, plan)).toContain('暨摄影展')
  await openBallot(chair, plan, [chair, member])

  await page.route('**/api/**/frozen*', async (route) =>
    route.fulfill({
      contentType: 'application/json',
      body: (await (await route.fetch()).text()).replace('摄影展', '花展'),
    }),
  )
  // The outdated editor is hidden as soon as the vote is known, so do not wait for it.
  await page.reload()
  await press(page, '投票')
  await page.getByRole('radio', { name: '同意' }).check()
  await page.getByRole('dialog').getByRole('alert').waitFor()
  expect(await page.getByRole('button', { name: '提交投票' }).isDisabled()).toBe(true)

  await page.unroute('**/api/**/frozen*')
  await page.reload()
  await sees(page, '<b>暨摄影展</b>')
  expect(await page.locator('.tiptap').isVisible()).toBe(false)
  await castVote(page, '同意')
  await sees(page, '您投了：同意（待同步）')
})

test('an English phone shows that adoption is final, names the meeting in the plan’s language and can undo offline', async () => {
  const context = await contextFor(chair, { locale: 'en', width: 320, height: 640, touch: true })
  const page = await context.newPage()
  await page.goto(`${chair.server.url}/plan/${await chair.createPlan(SCHOOL_YEAR)}`)
  await press(page, 'Put to vote')
  expect(await inReach(page.getByText('Adoption is final'))).toBe(true)
  expect(await page.getByRole('textbox', { name: 'Meeting' }).inputValue()).toBe('青杨路小学工会委员会会议')
  expect(await violations(page)).toEqual([])
  await context.setOffline(true)
  await sees(page, 'You are offline')
  await page.getByLabel('Vote online by name').check()
  await confirm(page)
  await sees(page, 'Vote in progress (not synced yet)')
  expect(await page.locator('.plan-header').evaluate((header) => header.scrollWidth)).toBe(320)
  await press(page, 'Undo')
  await page.locator('.tiptap[contenteditable=true]').waitFor()
})
