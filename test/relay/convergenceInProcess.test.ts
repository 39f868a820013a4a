/** Runs the histories of harness/syncHistory.ts against an in-process relay. */
import { afterAll, expect } from 'vitest'
import * as Y from 'yjs'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { InProcessRelay, type MemorySocket } from '../harness/inProcessRelay.ts'
import { histories, historyOf, runHistory, type World } from '../harness/syncHistory.ts'
import { Client, ready } from '../harness/rawClient.ts'
import { SCHEMA_OF } from '../harness/replica.ts'

function worldOf(local: InProcessRelay): World {
  const people = [local.chair, ...Array.from({ length: 4 }, () => local.member('member'))]
  const sockets = new WeakMap<Client, MemorySocket>()
  return {
    plan: async () => local.plan(SCHOOL_YEAR),
    open: (plan, who, kind, doc = new Y.Doc()) => {
      const socket = local.dial(plan, people[who] ?? local.chair, SCHEMA_OF[kind])
      const client = new Client(socket, doc)
      sockets.set(client, socket)
      return ready(client)
    },
    kill: () => local.restart(),
    delay: (client) => sockets.get(client)?.pause(),
    deliver: (client, ordered) => sockets.get(client)?.resume(ordered),
    compact: (plan) => local.compact(plan),
    stored: async (plan) => (await local.store.texts.load(plan)).doc,
  }
}

const HISTORIES = histories(200, 2)

let local = new InProcessRelay()
let world = worldOf(local)
const reset = async (): Promise<void> => {
  await local.close()
  local = new InProcessRelay()
  world = worldOf(local)
}
afterAll(() => local.close())

scenario({
  title:
    '[P1][P2][P4][W13][W17] up to 5 replicas converge after 200 steps with delays, reordering, duplicates and restarts',
  test: 4,
  soak: 20_000,
  limit: 30_000,
  recover: reset,
  run: async (seed) => {
    await runHistory(world, await historyOf(HISTORIES, seed))
    expect(local.faults).toEqual([])
  },
})
