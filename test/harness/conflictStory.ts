/** The story that every storage fault must survive: 20 becomes 25 on a device and 30 on the server, and never 35. */
import { expect } from 'vitest'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { openRaw } from './rawClient.ts'
import type { Person } from './relayProcess.ts'

export const STORY_PLAN = `2027年工作计划
一、总体要求
坚持服务职工。
二、工作目标
1.新建工会组织20家。
三、月度安排
三月份：
1.举办女职工讲座（经费：3000元）`

/** Replaces only the first digit. The device replaces only the second, so a plain Yjs merge gives 35. */
export async function colleagueWrites30(colleague: Person, plan: PlanId): Promise<void> {
  const desk = await openRaw(colleague, plan)
  const texts = desk.doc.getXmlFragment(BODY).createTreeWalker((node) => node instanceof Y.XmlText)
  const goal = [...texts].find((text) => text.toJSON().includes('组织20家'))
  if (!(goal instanceof Y.XmlText)) throw new Error(`the server has no goal of 20: ${desk.text()}`)
  const at = goal.toJSON().indexOf('20家')
  desk.doc.transact(() => {
    goal.delete(at, 1)
    goal.insert(at, '3')
  })
  await desk.until(() => desk.acked === desk.sent)
  desk.close()
}

/** Waits until the device's edit has arrived, and expects it as a conflict beside the colleague's figure. */
export async function expectConflictOnServer(reader: Person, plan: PlanId): Promise<void> {
  const outcome = async (): Promise<{ figures: unknown[]; conflicts: string[] }> => {
    const { plan: typed } = TypedPlan.parse(await (await reader.request('GET', `/plans/${plan}/plan`)).json())
    return {
      figures: typed.goals.map(({ value }) => value),
      conflicts: typed.conflicts?.map(({ other }) => other) ?? [],
    }
  }
  await expect.poll(outcome).not.toEqual({ figures: [30], conflicts: [] })
  expect(await outcome()).toEqual({ figures: [30], conflicts: [expect.stringContaining('25')] })
}
