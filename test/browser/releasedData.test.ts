import type { Page } from 'playwright-core'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { contextOf, openPlanPage, prepareContext, signIn } from '../harness/browser.ts'
import { Device } from '../harness/device.ts'
import { browser } from '../harness/fullStack.ts'
import { textFor } from '../harness/testServer.ts'
import { imageFile } from '../harness/images.ts'
import { Person } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  type Release,
  releasedFile,
  releasedJson,
  startOnReleased,
} from '../harness/released.ts'
import { Confirmation } from '../pages/dialogs.ts'
import { DraftsNote } from '../pages/drafts.ts'
import { RecoveryPages } from '../pages/recovery.ts'

/** Today's server on a release's database, and a browser with the member's store of the same moment. */
async function upgrade(release: Release) {
  const expected = releasedJson(release, 'expected.json')
  const server = await startOnReleased(release)
  const member = new Person(server, expected.member.cookie, expected.member.me)
  const context = await (
    await browser()
  ).newContext({
    locale: 'zh-CN',
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ ...releasedJson(release, 'browser.json'), origin: server.origin }],
    },
  })
  onTestFinished(() => context.close())
  await prepareContext(context)
  await signIn(context, member)
  return { expected, member, context }
}

async function expectSetAside(page: Page, text: string) {
  await page.locator('.save-chip-aside').click()
  await page.getByRole('dialog').getByText(text).first().waitFor()
}

test('[P3] unsynced work in a browser store of 38e9a3d reaches the server', async () => {
  const { expected, member, context } = await upgrade('38e9a3d')
  const { edited, recovered, created } = expected.plans

  await openPlanPage(context, member, edited)
  await expect.poll(() => textFor(member, edited)).toContain('教工书画展（离线补充）')
  expect(await textFor(member, edited)).toContain('（主席补充）')
  await expect
    .poll(() => getJson(member, `/plans/${edited}/events`))
    .toMatchObject([{ body: { text: '请列出经费' } }, { body: { text: '离线写的意见' } }])

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')

  await expectSetAside(await openPlanPage(context, member, recovered), '请美术组布展')
})

test('[P3] unsynced work in a browser store of 14b10f7 reaches the server', async () => {
  const { expected, member, context } = await upgrade('14b10f7')
  const { draft, ballot, adopted, created } = expected.plans
  const { unsentImage } = expected.files
  const newEvents = async (plan: string) => {
    const path = `/plans/${plan}/events`
    return getJson(member, `${path}?after=${expected.responses[path].length}`)
  }

  const page = await openPlanPage(context, member, draft)
  await expect.poll(() => textFor(member, draft)).toContain(unsentImage)
  expect(await textFor(member, draft)).toMatch(/会员例会（主席补充）.*教工书画展（离线补充）/su)
  await expect.poll(() => getBytes(member, `/plans/${draft}/files/${unsentImage}`)).toEqual(imageFile('gif'))
  await expect
    .poll(() => newEvents(draft))
    .toMatchObject([{ body: { text: '离线写的意见', anchor: { quote: '新会员入会' } } }])

  await page.goto(member.server.origin)
  await expect
    .poll(() => newEvents(adopted))
    .toMatchObject([{ body: { content: { date: '2024-09-20', status: 'done', note: '离线填报的进展' } } }])

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')

  await expectSetAside(await openPlanPage(context, member, ballot), '请美术组布展')
  expect(await textFor(member, ballot)).toBe(expected.texts[ballot])
})

test('[P3] unsynced work in a browser store of a793e3d reaches the server', async () => {
  const { expected, member, context } = await upgrade('a793e3d')
  const { draft, adopted, created } = expected.plans
  const newEvents = (plan: string) => {
    const path = `/plans/${plan}/events`
    return getJson(member, `${path}?after=${expected.responses[path].length}`)
  }

  const page = await openPlanPage(context, member, draft)
  await expect.poll(() => textFor(member, draft)).toMatch(/会员例会。（主席补充）.*1200元。（离线补充）/su)
  await expect
    .poll(() => newEvents(draft))
    .toMatchObject([{ body: { text: '离线写的意见', anchor: { quote: '新会员入会' } } }])

  await page.goto(member.server.origin)
  const content = { status: 'done', note: '离线填报的进展', files: [{ name: '运动会.png' }] }
  await expect.poll(() => newEvents(adopted)).toMatchObject([{ body: { content } }])
  const [{ body }] = await newEvents(adopted)
  await expect
    .poll(() => getBytes(member, `/plans/${adopted}/files/${body.content.files[0].hash}`))
    .toHaveLength(body.content.files[0].size)

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')
})

test('[P3] unsynced work in a browser store of e98e80d reaches the server, and what was kept still opens', async () => {
  const { expected, member, context } = await upgrade('e98e80d')
  const { draft, drafted, adopted, ballot, restored, suggested } = expected.plans
  const newEvents = (plan: string) => {
    const path = `/plans/${plan}/events`
    return getJson(member, `${path}?after=${expected.responses[path].length}`)
  }
  const device = new Device(await context.newPage(), member.server.origin)
  const { comments, editor, suggesting } = device

  await device.openPlan(draft)
  await expect.poll(() => textFor(member, draft)).toMatch(/会员例会（主席补充）.*教工书画展（离线补充）/su)
  await expect
    .poll(() => newEvents(draft))
    .toMatchObject([{ body: { text: '离线写的意见' } }, { body: { anchor: { quote: '趣味' } } }])
  await device.goto('/')
  await expect.poll(() => newEvents(adopted)).toMatchObject([{ body: { content: { status: 'done' } } }])

  await device.openPlan(drafted)
  await suggesting.keptNote.click('继续修改')
  await suggesting.removed('羽毛').waitFor()
  await suggesting.submit(2)
  await comments.click('全部采纳')
  await expect.poll(() => editor.content()).toMatch(/主席补充.*新会员入会¶.*青年教师读书会.*教工乒乓球比赛/u)

  await device.openPlan(suggested)
  await comments.open()
  await comments.click('全部采纳')
  await expect.poll(() => editor.content()).toMatch(/主席补充.*女教工体检.*青年教师读书会.*经费5000元/u)

  await device.openPlan(ballot)
  await expectSetAside(device.page, '请美术组布展')
  await device.openPlan(restored)
  await expectSetAside(device.page, '教工书画展两场')
})

test('[P3][L11] a member imports her recovery file of e98e80d in another browser, and the chair’s is named as his', async () => {
  const { expected, member } = await upgrade('e98e80d')
  const { draft, adopted } = expected.plans
  const context = await contextOf(await browser(), member)
  onTestFinished(() => context.close())
  const device = await new Device(await context.newPage(), member.server.origin).goto('/device')
  const held = new RecoveryPages(device.page)
  const choose = (name: string): Promise<void> =>
    held.chooseOwn({ name, mimeType: '', buffer: releasedFile('e98e80d', name) })

  await choose('chair.recovery')
  await held.shows('主席的恢复文件，没有导入')
  await choose('member.recovery')
  await new Confirmation(device.page).submit()
  await held.shows('已导入')
  expect(await textFor(member, draft)).toMatch(/会员例会（主席补充）.*教工书画展（离线补充）/su)
  expect(JSON.stringify(await getJson(member, `/plans/${draft}/events`))).toContain('离线写的意见')
  const path = `/plans/${adopted}/events`
  expect(await getJson(member, `${path}?after=${expected.responses[path].length}`)).toHaveLength(1)
})

const MERGED_DRAFT = /田径运动会.*会员例会（主席补充）.*教工书画展（离线补充）.*教工乒乓球比赛/su

test('[P3] unsynced work in a compacted store of 087eeb9 reaches the server, and its suggestions apply', async () => {
  const { expected, member, context } = await upgrade('087eeb9')
  const { draft, suggested } = expected.plans
  const device = new Device(await context.newPage(), member.server.origin)

  await device.openPlan(draft)
  await expect.poll(() => textFor(member, draft)).toMatch(MERGED_DRAFT)
  await expect
    .poll(() => getJson(member, `/plans/${draft}/events`))
    .toMatchObject([{ body: { text: '离线写的意见' } }])

  await device.openPlan(suggested)
  await device.comments.open()
  await device.comments.click('全部采纳')
  await expect
    .poll(() => device.editor.content())
    .toMatch(/重点工作，¶履行.*零事故.*提案答复率.*青年教师读书会.*经费5000元.*年终总结评优迎新年/u)
})

test('[soak][P3][L11] a member imports her recovery file of 087eeb9 in another browser', async () => {
  const { expected, member } = await upgrade('087eeb9')
  const context = await contextOf(await browser(), member)
  onTestFinished(() => context.close())
  const { page } = await new Device(await context.newPage(), member.server.origin).goto('/device')
  const name = 'member.recovery'
  await new RecoveryPages(page).chooseOwn({ name, mimeType: '', buffer: releasedFile('087eeb9', name) })
  await new Confirmation(page).submit()
  await expect.poll(() => textFor(member, expected.plans.draft)).toMatch(MERGED_DRAFT)
})

const TABLE_EDITS =
  /运动会（负责人：李老师）.*慰问女职工（负责人：周主席.*职工大会（负责人：周主席）.*体检（负责人：李老师；经费：150元×30人）.*重阳节登山/su

test('[P3] unsynced table edits in a browser store of b4ee23c reach the server, or are shown as a conflict', async () => {
  const { expected, member, context } = await upgrade('b4ee23c')
  const { draft, conflict, stated } = expected.plans
  const device = new Device(await context.newPage(), member.server.origin)

  await device.openPlan(draft)
  await expect.poll(() => textFor(member, draft)).toMatch(TABLE_EDITS)

  await device.openPlan(conflict)
  await expect
    .poll(async () => (await getJson(member, `/plans/${conflict}/plan`)).plan.conflicts)
    .toMatchObject([{ original: expect.stringContaining('2000') }])
  const [{ current, other }] = (await getJson(member, `/plans/${conflict}/plan`)).plan.conflicts
  expect(`${current} ${other}`.match(/\d+/gu)?.toSorted()).toEqual(['2500', '3000'])

  await device.goto(`/plan/${stated}/progress`)
  await device.progress.card('3,800 / 40,000 元').waitFor()
})

test('[soak][P3][L11] a member imports her recovery file of b4ee23c in another browser', async () => {
  const { expected, member } = await upgrade('b4ee23c')
  const context = await contextOf(await browser(), member)
  onTestFinished(() => context.close())
  const { page } = await new Device(await context.newPage(), member.server.origin).goto('/device')
  const name = 'member.recovery'
  await new RecoveryPages(page).chooseOwn({ name, mimeType: '', buffer: releasedFile('b4ee23c', name) })
  await new Confirmation(page).submit()
  await expect.poll(() => textFor(member, expected.plans.draft)).toMatch(TABLE_EDITS)
})

const typedPlan = async (person: Person, plan: string) =>
  TypedPlan.parse(await getJson(person, `/plans/${plan}/plan`)).plan

/** Waits for the member's edits of 4cc5ad1's `draft`, each on its own row and beside the chair's. */
async function expectTableEdits(member: Person, plan: PlanId): Promise<void> {
  await expect.poll(() => textFor(member, plan)).toContain('合计1700元')
  const { monthly, costs, budget } = await typedPlan(member, plan)
  const rowOf = (words: string) => {
    const { months, owners, amount } =
      monthly.find(({ task }) => task.includes(words)) ?? expect.unreachable(words)
    return [months, owners, amount?.value]
  }
  expect(['健步走', '高温慰问', '女职工', '体检', '登山'].map(rowOf)).toEqual([
    [[4], [], undefined],
    [[7], [], 900],
    [[3], ['周主席'], 2000],
    [[10], ['李老师'], 4500],
    [[10], [], undefined],
  ])
  expect(costs?.map(({ amount }) => amount.value)).toEqual([1200, 500])
  expect(budget?.leftOut).toMatchObject([{ quote: '5000元', isDecided: true }])
}

test('[P3] unsynced table edits in a browser store of 4cc5ad1 reach their rows, and its drafts and suggestion still apply', async () => {
  const { expected, member, context } = await upgrade('4cc5ad1')
  const { draft, decided, drafted } = expected.plans
  const device = new Device(await context.newPage(), member.server.origin)
  const { comments, suggesting, table } = device

  await device.openPlan(draft)
  await expectTableEdits(member, draft)
  await device.ready()
  expect((await typedPlan(member, draft)).conflicts).toBeUndefined()

  await device.openPlan(decided)
  await expect.poll(() => new DraftsNote(device.page).lines()).toEqual(['负责人 慰问女职工 · 赵老'])
  await comments.open()
  await comments.thread('我来负责').decide('采纳')
  await expect.poll(() => textFor(member, decided)).toContain('运动会（负责人：王代表；经费：2600元）')
  await table.openTab()
  await table.row('女职工').edit('owners')
  await expect.poll(() => table.input.inputValue()).toBe('赵老')
  await device.press('End')
  await device.type('师', '')
  await expect.poll(() => textFor(member, decided)).toContain('慰问女职工（负责人：赵老师；经费：2000元）')

  await device.openPlan(drafted)
  await suggesting.keptNote.click('继续修改')
  await suggesting.submit(1)
  await comments.thread('2200').decide('采纳')
  await expect.poll(() => textFor(member, drafted)).toContain('慰问女职工（经费：2200元）')
})

test.each([
  { button: '采用', letterhead: '青杨路小学工会文件', text: /女职工（经费：2500元）/u, costs: [1200, 800] },
  {
    button: '保留',
    letterhead: '青杨路小学工会委员会',
    text: /女职工（经费：3000元）/u,
    costs: [1200, 800, 5000],
  },
])(
  '[variant %$][L7][O5] $button settles each conflict that 4cc5ad1 left open',
  async ({ button, letterhead, text, costs }) => {
    const { expected, member, context } = await upgrade('4cc5ad1')
    const plan = expected.plans.conflicts
    const device = await new Device(await context.newPage(), member.server.origin).openPlan(plan)
    const countOpen = async () => (await typedPlan(member, plan)).conflicts?.length ?? 0

    await device.check.open()
    expect(await countOpen()).toBe(5)
    for (let open = 5; open > 0; open = await countOpen()) {
      const buttons = device.check.button(button)
      const shown = await vi.waitUntil(() => buttons.count(), 60_000)
      await buttons.first().click()
      await expect.poll(() => buttons.count()).toBeLessThan(shown)
      await expect.poll(countOpen).toBeLessThan(open)
    }
    await device.ready()
    expect(await textFor(member, plan)).toMatch(text)
    expect(await device.editor.masthead('红头').inputValue()).toBe(letterhead)
    const settled = await typedPlan(member, plan)
    expect(settled.costs?.map(({ amount }) => amount.value)).toEqual(costs)
    expect(settled.budget?.leftOut.filter(({ isDecided }) => !isDecided)).toEqual([])
  },
)

test('[soak][P3][L11] a member imports her recovery file of 4cc5ad1 in another browser', async () => {
  const { expected, member } = await upgrade('4cc5ad1')
  const context = await contextOf(await browser(), member)
  onTestFinished(() => context.close())
  const { page } = await new Device(await context.newPage(), member.server.origin).goto('/device')
  const name = 'member.recovery'
  await new RecoveryPages(page).chooseOwn({ name, mimeType: '', buffer: releasedFile('4cc5ad1', name) })
  await new Confirmation(page).submit()
  await expectTableEdits(member, expected.plans.draft)
})

test('[P3] lines that were typed offline in 2ca0a5b reach the server as goals, items and costs', async () => {
  const { expected, member, context } = await upgrade('2ca0a5b')
  const { typed } = expected.plans
  await openPlanPage(context, member, typed)
  await expect
    .poll(() => typedPlan(member, typed))
    .toMatchObject({
      goals: [{ value: 12 }],
      monthly: [
        { months: [3], title: '举办插花课', owners: ['王芳'], amount: { value: 1200 } },
        { months: [9], title: '组织登山' },
      ],
      costs: [{ amount: { value: 800 } }, { amount: { value: 600 } }],
    })
  expect(await textFor(member, typed)).toContain('服务全校教职工')
})

test('[P3] answers and edits that were made offline in c2f5698 join the chair’s rewording', async () => {
  const { expected, member, context } = await upgrade('c2f5698')
  const { backlog } = expected.plans
  await openPlanPage(context, member, backlog)
  await expect
    .poll(async () => (await typedPlan(member, backlog)).monthly)
    .toMatchObject([
      { title: '植树', amount: { value: 1100 } },
      { title: expect.stringContaining('读书会'), owners: ['周敏'] },
      { title: expect.stringContaining('棋赛'), owners: [] },
      { title: '教工合唱排练', months: [3] },
      { title: '整理退休会员档案' },
    ])
  expect(await textFor(member, backlog)).toContain('穿好防滑鞋')
  await expect
    .poll(() => getJson(member, `/plans/${backlog}/events`))
    .toMatchObject([{ body: { text: '离线写的意见', anchor: { quote: '棋赛' } } }])
})

test('[J7][O5] comments stay where the anchor corrections of c2f5698 put them', async () => {
  const { expected, member, context } = await upgrade('c2f5698')
  const { editor } = await new Device(await context.newPage(), member.server.origin).openPlan(
    expected.plans.commented,
  )
  await expect.poll(() => editor.find('.comment-mark').allTextContents()).toEqual(['植树', '教工书画展'])
  expect(await editor.block('送清凉').locator('.comment-mark').allTextContents()).toEqual(['植树'])
})
