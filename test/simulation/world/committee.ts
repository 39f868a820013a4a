/** The database that every seed starts from: a chair, three members, a token and one short plan. */
import type { Ops } from '../../../server/ops/ops.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Me } from '#shared/wire/api.ts'
import { programOf } from '../../harness/program.ts'
import { TestApp } from '../../harness/testApp.ts'
import { Clock, Timers } from './clock.ts'
import { simulated } from './globals.ts'
import { SOURCE } from './planText.ts'
import { Random } from './random.ts'

export const ORIGIN = 'http://gongni.test'

export type Member = { name: string; me: Me; cookie: string }

export type Committee = {
  database: Uint8Array
  plan: PlanId
  chairCookie: string
  members: Member[]
  /** The program's. */
  token: string
  /** Every server shares these, because the metrics can never be stopped. */
  ops: Ops
}

/** Its ids and secrets are the same in every process, so a seed can be replayed. */
export function foundCommittee(): Promise<Committee> {
  const clock = new Clock(() => undefined)
  const timers = new Timers(clock)
  const host = { clock, random: new Random(0), serverTimers: () => timers, onRejection: console.error }
  return simulated(host, async () => {
    await using ends = new AsyncDisposableStack()
    const app = new TestApp(ORIGIN, undefined, '', 'first', (close) => ends.defer(close))
    const chair = await app.chair()
    const members: Member[] = []
    for (const name of ['Ai', 'Bo', 'Cai']) {
      const visitor = await app.join(chair, 'member', name)
      members.push({ name, me: await visitor.me(), cookie: visitor.cookie })
    }
    const plan = await chair.plan(SOURCE)
    const { token } = await programOf(chair, plan, 'member')
    return { database: app.snapshot(), plan, token, chairCookie: chair.cookie, members, ops: app.ops }
  })
}
