import { expect } from 'vitest'
import { z } from 'zod'
import { Plan } from '#shared/plan/plan.ts'
import { mount, type MountedPlan, type MountOptions } from './mount.ts'

export const TABLE_PLAN = `2027年工会工作计划
一、工作目标
1、发展新会员（目标：30人；完成时限：6月底；负责人：王芳；经费：500元）
二、月度安排
二月份：
1、春节送温暖（负责人：李明；经费：6000元）
三月份：
1、慰问女职工（经费：100元×40人）
2、召开职工大会
3、志愿服务
四月份：
1、春游
2、生日慰问（经费：300元/人）
三、经费
全年总预算10000元。`

/** Creates a plan, and opens its 任务表 tab. */
export async function mountTable(
  source: Parameters<typeof mount>[0] = TABLE_PLAN,
  options?: MountOptions,
): Promise<MountedPlan> {
  const plan = await mount(source, options)
  await plan.table.openTab()
  return plan
}

/** The typed plan of the text that the server has. */
export const storedPlan = async (plan: MountedPlan): Promise<Plan> =>
  z.object({ plan: Plan }).parse(await plan.backend.typedPlan(plan.id)).plan

/** Polls the server's rows: the goals, the items after their months, and the costs with their sums. */
export const rowsOf = (plan: MountedPlan) =>
  expect.poll(async () => {
    const { goals, monthly, costs = [] } = await storedPlan(plan)
    return [
      ...goals.map(({ title }) => `goal ${title}`),
      ...monthly.map(({ months, title }) => `${months.join()} ${title}`),
      ...costs.map(({ title, amount }) => `cost ${title} ${amount.value}`),
    ].map((row) => row.replace(/[。.]$/u, ''))
  })
