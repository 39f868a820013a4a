/** The database that every seed starts from: a chair, three members, a token and one short plan. */
import * as Y from 'yjs'
import type { Ops } from '../../../server/ops/ops.ts'
import { randomId } from '../../../server/store/secrets.ts'
import { BlockId, PlanId } from '#shared/plan/ids.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { Me } from '#shared/wire/api.ts'
import { programOf } from '../../harness/program.ts'
import { TestApp } from '../../harness/testApp.ts'
import { Clock, Timers } from './clock.ts'
import { simulated } from './globals.ts'
import { Random } from './random.ts'
import { type Table, viewOf } from './view.ts'

export const ORIGIN = 'http://gongni.test'

export type Member = { name: string; me: Me; cookie: string }

export type Committee = {
  database: Uint8Array
  plan: PlanId
  /** The plan's rows before anybody's edit. */
  table: Table
  chairCookie: string
  members: Member[]
  /** The program's. */
  token: string
  /** Every server shares these, because the metrics can never be stopped. */
  ops: Ops
}

/** Its ids and secrets are the same in every process, so a seed can be replayed. */
export function foundCommittee(source: string): Promise<Committee> {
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
    const [plan, doc] = [PlanId.parse(randomId()), new Y.Doc()]
    let count = 0
    const { front, blocks } = blocksOfText(documentOf(source), () => BlockId.parse(`b${++count}`))
    writeBlocks(doc, front, blocks)
    const first = Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
    await chair.send('POST', '/plans', { id: plan, first })
    const { token } = await programOf(chair, plan, 'member')
    const { table } = viewOf(doc)
    return { database: app.snapshot(), plan, table, token, chairCookie: chair.cookie, members, ops: app.ops }
  })
}
