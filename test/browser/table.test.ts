import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, visit, open } = await fullStack()
await chair.bring('member', '孙莉')

const LANGUAGES = [
  {
    locale: 'zh-CN',
    text: `2027年工会工作计划
一、工作目标
1、发展新会员30人（经费：500元）
二、主要措施
5月举办职工运动会，经费3000元。
三、月度安排
三月份：
1、慰问女职工（经费：100元×40人）
2、召开职工大会
十月份：
1、职工体检（经费：6000元）
四、经费
全年总预算10000元。`,
    titles: ['发展新会员', '运动会', '慰问女职工', '职工大会', '职工体检'],
    over: '已安排 13,500元 / 总预算10,000元 超出3,500元',
    within: '已安排 9,500元 / 总预算10,000元 还剩500元',
    printed: '职工体检（负责人：李老师；经费：3000元）',
  },
  {
    locale: 'zh-TW',
    text: `2027年工會工作計劃
一、工作目標
1、發展新會員30人（經費：500元）
二、主要措施
5月舉辦員工運動會，經費3000元。
三、月度安排
三月份：
1、慰問女會員（經費：100元×40人）
2、召開會員大會
十月份：
1、健康檢查（經費：6000元）
四、經費
全年總預算10000元。`,
    titles: ['發展新會員', '運動會', '慰問女會員', '會員大會', '健康檢查'],
    over: '已安排 13,500元 / 總預算10,000元 超出3,500元',
    within: '已安排 9,500元 / 總預算10,000元 還剩500元',
    printed: '健康檢查（負責人：李老师；經費：3000元）',
  },
  {
    locale: 'en-GB',
    text: `Union work plan 2027
Goals
1. Recruit 30 new members (Budget: £500)
Activities
In May we will hold a sports day, with a budget of £3,000.
Schedule
March:
1. Women’s lunch (Budget: £100 × 40)
2. General meeting
October:
1. Health checks (Budget: £6,000)
Budget
The total budget is £10,000.`,
    titles: ['Recruit', 'sports day', 'lunch', 'General meeting', 'Health checks'],
    over: 'Planned £13,500 / budget £10,000 (£3,500 over)',
    within: 'Planned £9,500 / budget £10,000 (£500 left)',
    printed: 'Health checks (Owner: 李老师; Budget: £3000)',
  },
] as const

/** In the order of `titles`. */
const OWNERS = ['周主席', '孙莉', '孙莉', '周主席', '李老师']
const BUDGETS = [500, 2000, 4000, undefined, 3000]

const wordsOf = (docx: Uint8Array): string => zipEntry(docx, 'word/document.xml').replaceAll(/<[^>]+>/gu, '')

test.each(LANGUAGES)(
  '[variant %$] in $locale, an imported plan is shared out and brought within budget in the table, and every copy agrees',
  async ({ locale, text, titles, over, within, printed }) => {
    const [goal, games, lunch, meeting, checks] = titles
    const desk = await visit(chair, '/', { locale })
    await desk.importDialog.importInAnyLanguage(text)
    await desk.ready()
    const { id, table } = desk
    await table.openTab()
    await expect.poll(() => table.total.textContent()).toBe(over)

    const phone = await open(member, id, { ...PHONE, locale })
    await phone.restartOffline()
    await phone.table.openTab()
    await phone.table.row(checks).cell('owners').tap()
    await phone.table.editor.button('孙莉').waitFor()
    await phone.table.editor.button('李老师').tap()
    await phone.table.row(checks).set('budget', '3000')
    await expectAccessible(phone.table)

    for (const title of [games, lunch]) await table.row(title).checkbox.click()
    await table.setSelected('owner', '孙莉')
    for (const title of [goal, meeting]) await table.row(title).set('owners', '周主席')
    await table.row(games).set('budget', '2000')
    await phone.goOnline()
    for (const device of [desk, phone]) await expect.poll(() => device.table.total.textContent()).toBe(within)
    await table.groupBy('owner')
    expect((await table.groupNames()).toSorted()).toEqual(['周主席', '孙莉', '李老师'])
    await expectAccessible(table)
    await desk.status('saved').waitFor()

    expect(await desk.editor.lines()).toContain(printed)
    expect(await phone.editor.lines()).toEqual(await desk.editor.lines())
    const { plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
    expect([...plan.goals, ...plan.monthly].map(({ owners, amount }) => [owners, amount?.value])).toEqual(
      OWNERS.map((owner, at) => [[owner], BUDGETS[at]]),
    )
    const word = await chair.request('GET', `/plans/${id}/export/docx`)
    expect(wordsOf(new Uint8Array(await word.arrayBuffer()))).toContain(printed)

    await desk.materials.groupTasksByOwner()
    const [sheet] = await readExcelFile(await desk.materials.downloadTasks('Excel'))
    const rowWith = (words: string) => sheet?.data.find((row) => row.join().includes(words))
    for (const [at, title] of titles.entries())
      expect(rowWith(title)).toEqual(expect.arrayContaining([OWNERS[at], BUDGETS[at] ?? null]))
    expect(rowWith('孙莉')).toContain(6000)
    expect(sheet?.data.flat()).toContain(9500)
    expect(wordsOf(await desk.materials.downloadTasks('Word'))).toMatch(
      new RegExp(`${checks}.*李老师.*3,?000.*9,?500`, 'u'),
    )
  },
)
