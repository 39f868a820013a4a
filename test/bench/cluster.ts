/** One SQLite relay, then one to three relays on PostgreSQL and Redis. BENCH_PLANS=50 makes a shorter run. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Store } from '../../server/store/store.ts'
import { MESSAGE, SUBPROTOCOL, SYNC } from '#shared/wire/messages.ts'
import { canRunCluster, startCluster } from '../harness/cluster.ts'
import { NO_QUOTAS, withStore } from '../harness/testServer.ts'
import { foundCommittee, newPlanId, type Person, Server } from '../harness/relayProcess.ts'
import { backlogOf, type Connect, Load, PARAGRAPH_EVERY } from './clusterLoad.ts'
import { quantile } from './figures.ts'
import { LoadSocket } from './relaySocket.ts'
import { memoryOf } from './relayTargets.ts'
import { ASK_ALL, basePlan } from './relayText.ts'
import { sized } from './quick.ts'

const PLANS = Number(process.env['BENCH_PLANS'] ?? sized(1_000, 4))
const USERS = sized(10, 1)
const EDITS_PER_SECOND = PLANS / 2
const BACKLOG_EDITS = sized(100_000, 100)
const PHASE_MS = sized(2_000, 100)
const SETTINGS = { ...NO_QUOTAS, GONGNI_SOCKETS_PER_SESSION: '100000' }

type Workload = { short: Uint8Array; long: Uint8Array; backlog: Uint8Array }
type Figures = Record<string, number>

/** The owner of each plan. */
type Owners = Map<string, Person>

/** Writes to the database directly: the route would take longer than the measurements. */
async function createPlan(store: Store, owners: Owners, owner: Person, first: Uint8Array): Promise<string> {
  const id = newPlanId()
  const { user, committee } = owner.me
  await store.plans.create({
    id,
    committee: committee.id,
    author: user.id,
    session: '',
    first,
    at: Date.now(),
  })
  owners.set(id, owner)
  return id
}

/** Rejects if a socket closes first, so that the benchmark cannot wait for ever. */
function whileOpen(sockets: readonly LoadSocket[], work: Promise<unknown>): Promise<unknown> {
  const { promise, reject } = Promise.withResolvers()
  const timer = setInterval(() => {
    if (sockets.some(({ closed }) => closed)) reject(new Error('a relay closed a connection'))
  }, 1_000)
  return Promise.race([work, promise]).finally(() => clearInterval(timer))
}

/** Connects as the plan's owner, and resolves after the first sync. */
const connector =
  (relays: readonly Server[], owners: Owners): Connect =>
  async (plan, relay, onMessage) => {
    const url = relays[relay % relays.length]?.url ?? ''
    const headers = {
      Cookie: owners.get(plan)?.cookie ?? '',
      Origin: url,
      'Sec-WebSocket-Protocol': SUBPROTOCOL,
    }
    const synced = Promise.withResolvers<void>()
    let receive = ([type, step]: Buffer): void => {
      if (type === MESSAGE.sync && step === SYNC.step2) synced.resolve()
    }
    const socket = new LoadSocket(`${url}/sync/text/${plan}`, headers, (message) => receive(message))
    await socket.opened
    socket.send(ASK_ALL)
    await whileOpen([socket], synced.promise)
    receive = onMessage
    return socket
  }

/** Sends the backlog to the first relay, and waits for its ack and its delivery by the next relay. */
async function sendBacklog(connect: Connect, plan: string, backlog: Uint8Array): Promise<void> {
  const [acked, delivered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const reader = await connect(plan, 1, ([type]) => type === MESSAGE.sync && delivered.resolve())
  const writer = await connect(plan, 0, ([type]) => {
    if (type === MESSAGE.refused) acked.reject(new Error('the backlog was refused'))
    if (type === MESSAGE.ack) acked.resolve()
  })
  writer.send(backlog)
  await whileOpen([reader, writer], Promise.all([acked.promise, delivered.promise]))
  for (const socket of [reader, writer]) socket.close()
}

async function measure(
  relays: readonly Server[],
  slowPlan: string,
  owners: Owners,
  workload: Workload,
): Promise<Figures> {
  const connect = connector(relays, owners)
  const load = new Load()
  try {
    await load.open([...owners.keys()].slice(0, PLANS), workload.short, connect)
    const quiet = await load.steady(EDITS_PER_SECOND, () => sleep(PHASE_MS))
    const memory = relays.reduce((sum, relay) => sum + memoryOf(relay.pid()), 0) / 1024
    const start = performance.now()
    const busy = await load.steady(EDITS_PER_SECOND, () => sendBacklog(connect, slowPlan, workload.backlog))
    const backlogMs = performance.now() - start
    return {
      'deliveries/s, saturated': await load.saturate(PHASE_MS),
      'commit p50 ms': quantile(quiet, 0.5),
      'commit p99 ms': quantile(quiet, 0.99),
      'MiB per relay': memory / relays.length,
      'backlog ms': backlogMs,
      'other plans meanwhile: edits': busy.length,
      'other plans meanwhile: p99 ms': quantile(busy, 0.99),
      'other plans meanwhile: max ms': quantile(busy, 1),
    }
  } finally {
    load.close()
  }
}

/** Creates the plans once, then measures with one more fresh relay each time. */
async function run(name: string, all: readonly Server[], workload: Workload): Promise<void> {
  const [first] = all
  if (first === undefined) return
  const chair = await foundCommittee(first)
  const owners: Owners = new Map()
  const users = await Promise.all(
    Array.from({ length: USERS }, (_, nth) => chair.bring('member', `委员${nth}`)),
  )
  await withStore(first, (store) =>
    store.transaction(async () => {
      // In runs of PARAGRAPH_EVERY, so that the plans that add a paragraph together have different owners.
      for (let nth = 0; nth < PLANS; nth++)
        await createPlan(
          store,
          owners,
          users[Math.floor(nth / PARAGRAPH_EVERY) % USERS] ?? chair,
          workload.short,
        )
    }),
  )
  for (let count = 1; count <= all.length; count++) {
    const relays = all.slice(0, count)
    const slowPlan = await withStore(first, (store) => createPlan(store, owners, chair, workload.long))
    await Promise.all(all.map((relay) => relay.stop('SIGKILL')))
    await Promise.all(relays.map((relay) => relay.start()))
    const figures = await measure(relays, slowPlan, owners, workload)
    console.log(`${name}, relays: ${relays.length}`)
    for (const [label, value] of Object.entries(figures))
      console.log(`  ${label.padEnd(32)}${value.toFixed(value < 100 ? 1 : 0).padStart(8)}`)
  }
}

export async function cluster(): Promise<void> {
  console.log(
    `${PLANS} plans with 3 clients each; latency at ${EDITS_PER_SECOND} edits/s, ` +
      `1 in ${PARAGRAPH_EVERY} a new paragraph; a backlog of ${BACKLOG_EDITS} edits`,
  )
  const long = basePlan()
  const workload = { short: basePlan(20), long, backlog: backlogOf(long, BACKLOG_EDITS) }
  const single = await new Server(SETTINGS).start()
  await run('SQLite', [single], workload).finally(() => single.remove())
  if (!canRunCluster) return console.log('Several relays skipped: they need PostgreSQL, Redis and nginx.')
  const several = await startCluster({ relays: sized(3, 2), fsync: true, environment: SETTINGS })
  await run('PostgreSQL', several.relays, workload).finally(() => several.remove())
}
