/** A plan is typed as people jot one down, and its rows, owners and money need no correction. */
import { expect, test } from 'vitest'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, open } = await fullStack()
for (const name of ['孙莉', '何建国', 'Priya Nair', 'Dev Patel']) await chair.bring('member', name)

test.each([
  {
    title: '桐湾小学工会2027年工作计划',
    lines: `一、工作目标¶1、入会率保持100%¶把午休室建起来¶二、每月安排¶1月¶送年货，每人200，共45人，孙莉¶3月¶插花 孙莉 1800
      ¶走访，争取上级补助3000¶5月¶登山（老何，0.6万）¶三、经费¶经费回拨：30000元¶报刊 700`,
    goals: ['入会率保持100%', '把午休室建起来'],
    tasks: ['1 孙莉 9000', '3 孙莉 1800', '3  ', '5 何建国 6000'],
    dashed: ['3,000元？'],
    change: ['插花', '1,800元', '2100'],
    money: { income: [30000], costs: [700], tasks: 17100 },
  },
  {
    title: 'Garden club plan 2027',
    lines: `Aims¶- Reach 60 members¶Tidy the pond¶Schedule¶March: Seed swap. Priya. £40¶May: Plant fair, Priya and Dev. About £600, hoping to make £900
      ¶July: Coach trip, 30 seats at £12, Dev to book¶Costs¶Insurance 180`,
    goals: ['Reach 60 members', 'Tidy the pond'],
    tasks: ['3 Priya Nair 40', '5 Priya Nair,Dev Patel 600', '7 Dev Patel 360'],
    dashed: [],
    change: ['Seed swap', '£40', '55'],
    money: { income: [900], costs: [180], tasks: 1015 },
  },
] as const)(
  '$title is read as it is typed',
  async ({ title, lines, goals, tasks, dashed, change, money }) => {
    const id = await chair.createPlan(title)
    const stored = async () =>
      TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json()).plan
    const desk = await open(chair, id)
    await desk.editor.clickEnd(title)
    await desk.type('', ...lines.split(/\s*¶/u), '')
    await expect
      .poll(async () =>
        (await stored()).monthly.map(({ months, owners, amount }) =>
          [months, owners, amount?.value].join(' '),
        ),
      )
      .toEqual(tasks)
    await expect.poll(() => desk.chips.dashed()).toEqual(dashed)

    const phone = await open(member, id, PHONE)
    await phone.restartOffline()
    await phone.chips.set(change[0], change[1], change[2])
    await phone.goOnline()
    await expect.poll(async () => totalBudget(await stored()).sums[0]?.items?.value).toBe(money.tasks)
    const plan = await stored()
    expect(plan.goals.map(({ quote }) => quote)).toEqual(goals)
    expect([plan.income, plan.costs].map((sums) => sums?.map(({ amount }) => amount.value))).toEqual([
      money.income,
      money.costs,
    ])
  },
)
