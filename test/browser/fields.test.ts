import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, open } = await fullStack()

const LANGUAGES = [
  {
    locale: 'zh-CN',
    screen: {},
    title: '2027年工会工作计划',
    goals: [
      ['发展新会员', '不少于30人', '6月15日', '500元'],
      ['改善职工休息室', '2台冰箱', '年底', '100元×30人'],
      ['办好职工夜校', '95%', '9', '待定'],
    ],
    tasks: ['慰问女职工', '组织春游', '检查食堂', '职工体检', '金秋助学', '年终总结会'],
    weekly: '每周五',
    addTo: { goals: '添加到目标', month: (month: number) => `添加到${month}月` },
    currency: '元',
    printed: '发展新会员（目标：不少于30人；完成时限：6月15日；负责人：李老师；经费：500元）',
  },
  {
    locale: 'zh-TW',
    screen: PHONE,
    title: '2027年工會工作計劃',
    goals: [
      ['發展新會員', '不少於30人', '6月15日', '500元'],
      ['改善員工休息室', '2台冰箱', '年底', '100元×30人'],
      ['辦好勞工夜校', '95%', '9', '待定'],
    ],
    tasks: ['慰問女會員', '組織春遊', '檢查餐廳', '健康檢查', '子女助學', '年終檢討會'],
    weekly: '每週五',
    addTo: { goals: '新增到目標', month: (month: number) => `新增到${month}月` },
    currency: '元',
    printed: '發展新會員（目標：不少於30人；完成時限：6月15日；負責人：李老师；經費：500元）',
  },
  {
    locale: 'en-GB',
    screen: { width: 1366, height: 768 },
    title: 'Union work plan 2027',
    goals: [
      ['Grow membership', 'at least 30 members', '15 June', '£500'],
      ['Improve the staff room', '2 sofas', 'year end', '3000'],
      ['Keep the evening school full', '95%', '9', 'TBC'],
    ],
    tasks: [
      'Women’s lunch',
      'Spring picnic',
      'Inspect the canteen',
      'Health checks',
      'Book grants',
      'Annual review',
    ],
    weekly: 'every Friday',
    addTo: {
      goals: 'Add to Goals',
      month: (month: number) => `Add to ${new Date(2027, month - 1).toLocaleString('en', { month: 'long' })}`,
    },
    currency: '£',
    printed: 'Grow membership (Target: at least 30 members; Due: 15 June; Owner: 李老师; Budget: £500)',
  },
] as const
const MONTHS = [3, 4, 4, 6, 9, 12]

test.each(LANGUAGES)(
  '[soak] a plan is written from nothing in $locale, and its data, calendar, workbook and Word file hold what was entered',
  async ({ locale, screen, title, goals, tasks, weekly, addTo, currency, printed }) => {
    const id = await chair.createPlan(title)
    const author = await open(chair, id, { ...screen, locale })
    const { correction: form, prompts, editor, table } = author
    const save = async (): Promise<void> => {
      await form.root.locator('[type=submit]').click()
      await form.root.waitFor({ state: 'detached' })
    }

    // A goal with all its fields takes six clicks, Save included.
    const [[what, target, due, budget], ...others] = goals
    await prompts.root.getByRole('button').first().click()
    await form.input('what').and(form.root.locator(':focus')).waitFor()
    await author.page.keyboard.insertText(what)
    for (const [name, words] of [
      ['figure', target],
      ['deadline', due],
      ['amount', budget],
    ] as const) {
      await form.input(name).click()
      await author.page.keyboard.insertText(words)
    }
    await form.root.locator('.tile', { hasText: '李老师' }).click()
    await expectAccessible(form)
    await save()

    await prompts.root.getByRole('button').last().click()
    await form.input('what').fill(tasks[0])
    await form.monthButtons.nth(2).click()
    await save()
    await editor.clickEnd(tasks[0])
    await author.openFieldsAtCursor()
    await form.input('amount').fill('800')
    await save()

    await author.goOffline()
    await table.openTab()
    for (const [sentence, figure, deadline, amount] of others) {
      await table.add(addTo.goals, sentence)
      const row = table.row(sentence)
      await row.set('target', figure)
      await row.set('time', deadline)
      await row.set('budget', amount)
    }
    await expectAccessible(table)
    for (const index of [5, 1, 4, 2, 3]) await table.add(addTo.month(MONTHS[index] ?? 0), tasks[index] ?? '')
    await table.row(tasks[2]).openFields()
    await form.input('recurrence').fill(weekly)
    await save()
    await table.showText()
    await author.goOnline()
    await author.ready()

    const exported = async (format: string): Promise<Buffer> =>
      Buffer.from(await (await chair.request('GET', `/plans/${id}/export/${format}`)).arrayBuffer())
    const { plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
    expect(plan.goals).toMatchObject([
      {
        quote: what,
        comparator: '>=',
        value: 30,
        deadline: { month: 6 },
        owners: ['李老师'],
        amount: { value: 500 },
      },
      { value: 2, deadline: { part: 'year-end' }, amount: { value: 3000, unit: currency } },
      { value: 95, unit: '%', deadline: { month: 9 }, words: { budget: goals[2][3] } },
    ])
    expect(plan.monthly).toMatchObject(
      tasks.map((task, index) => ({ task: expect.stringContaining(task), months: [MONTHS[index]] })),
    )
    expect(plan.monthly[0]?.amount).toMatchObject({ value: 800, unit: currency })
    expect(plan.monthly[2]?.recurrence).toEqual({ every: 'week', text: weekly })

    const events = String(await exported('ics'))
      .replaceAll('\r\n ', '')
      .split('BEGIN:VEVENT')
      .slice(1)
    expect(events).toHaveLength(9)
    expect(events.find((event) => event.includes(what))).toMatch(/20270615.*李老师.*500/su)
    expect(events.find((event) => event.includes(tasks[2]))).toMatch(/20270402.*FREQ=WEEKLY/su)

    const [itemSheet, goalSheet] = await readExcelFile(await exported('xlsx'))
    expect(itemSheet?.data.slice(1).flatMap((row) => row[1] ?? [])).toEqual(
      tasks.map((task) => expect.stringContaining(task)),
    )
    expect(itemSheet?.data.flat()).toContainEqual(expect.stringMatching(/4,?300/u))
    expect(goalSheet?.data[1]).toEqual(expect.arrayContaining([what, '李老师', 500, due]))

    const paper = zipEntry(await exported('docx'), 'word/document.xml').replaceAll(/<[^>]+>/gu, '')
    for (const words of [printed, goals[1][1], goals[2][3], ...tasks, weekly]) expect(paper).toContain(words)
  },
)
