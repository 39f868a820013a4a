import { expect } from 'vitest'
import { RobotSender } from '../../../../server/plugins/robots/robotSender.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { RobotFailure, RobotService } from '#shared/record/reminders/robot.ts'
import { reminderApi } from '#shared/plugins/robots/routes.ts'
import { post } from '../../../harness/adoption.ts'
import { MockRobot } from '../../../harness/mockRobot.ts'
import { TestApp } from '../../../harness/testApp.ts'

export const URL = 'http://gongni.test'
export const PLAN = `青杨路小学工会2026年工作计划
一、指导思想
尚未公开的一段话。
二、每月安排
一月份：
1、走访困难职工。
二月份：
1、举办元宵灯谜会。
2、整理会员档案。
三月份：
1、组织女职工体检。
`

/** A time of 2026 in Beijing, as `MM-DD HH:mm`. */
export const beijing = (time: string): number => Date.parse(`2026-${time.replace(' ', 'T')}+08:00`)

/** A committee on 8 January at 10:00, whose robot sender runs only as the test moves the clock. */
export async function openOffice(service: RobotService | null = 'wecom', url = URL) {
  const app = new TestApp(url)
  app.clock = beijing('01-08 10:00')
  const robot = await new MockRobot(() => app.clock).start()
  app.deps.robotOrigins = [robot.origin]
  const chair = await app.chair()
  const sender = new RobotSender(app.deps, { delayMs: 20_000, isCluster: false })
  const connect = async (body: object): Promise<RobotFailure | null> =>
    (await chair.send('PUT', '/robot', body)).as(reminderApi.connect.response).failure
  if (service !== null) expect(await connect(robot.settings(service))).toBeNull()
  robot.texts.length = 0

  /** Lets the server run until then, and returns what the robot received. */
  async function runUntil(time: string): Promise<string[]> {
    const end = beijing(time)
    for (let isLast = false; !isLast;) {
      isLast = app.clock === end
      await sender.run()
      const wakeTimes = (await app.store.robots.wakeTimes()).map(({ at }) => at)
      if (wakeTimes.some((at) => at <= app.clock)) isLast = false
      else app.clock = Math.min(end, ...wakeTimes)
      expect(app.faults).toEqual([])
    }
    return robot.texts.splice(0)
  }
  const inbox = async (query = '') =>
    (await chair.send('GET', `/reminders${query}`)).as(reminderApi.list.response)
  const status = async () => (await chair.send('GET', '/robot')).as(reminderApi.robot.response)
  /** Opens a consultation until the end of this day (`MM-DD`). */
  const consult = (plan: PlanId, day: string) =>
    post(chair, plan, {
      kind: 'consultation-opened',
      deadline: { date: `2026-${day}`, closesAt: beijing(`${day} 24:00`) },
    })
  return {
    app,
    robot,
    chair,
    sender,
    connect,
    runUntil,
    inbox,
    status,
    consult,
    plan: await chair.plan(PLAN),
  }
}
