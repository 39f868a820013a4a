/** The load that `relay` and `peers` share: a few writers and many readers in one plan. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Figures, quantile } from './figures.ts'
import type { LoadSocket } from './relaySocket.ts'
import { cpuOf, type Target } from './relayTargets.ts'
import { basePlan, findTokens, typingOf } from './relayText.ts'
import { isQuick, pause, sized } from './quick.ts'

export const WRITERS = 5
/** Updates that each writer keeps under way when the server is to be saturated. */
const WINDOW = 32
const RATE = 50
const BASE = basePlan()

/** Each writer's updates. Preparing them takes time quadratic in their number. */
export const typingScripts = (updates: number): Uint8Array[][] =>
  Array.from({ length: WRITERS }, (_, writer) => typingOf(BASE, writer, updates))

/** Opens sockets one by one, so that ours gets its sessions in order. */
export async function openAll(
  count: number,
  open: (nth: number) => Promise<LoadSocket>,
): Promise<LoadSocket[]> {
  const all: LoadSocket[] = []
  for (let nth = 0; nth < count; nth++) all.push(await open(nth))
  return all
}

/** One plan: latency at typing rates, then as many deliveries as it can make. */
export async function fanOut(target: Target, readers: number, scripts: Uint8Array[][]): Promise<Figures> {
  const plan = await target.plan(BASE)
  const next = scripts.map(() => 0)
  const missing = scripts.map((script) => new Uint16Array(script.length).fill(readers - 1))
  const sentAt = scripts.map((script) => new Float64Array(script.length))
  const latencies: number[] = []
  let [deliveries, complete, flowing] = [0, 0, false]
  const type = (writer: number): void => {
    const nth = next[writer]
    const frame = nth === undefined ? undefined : scripts[writer]?.[nth]
    const times = sentAt[writer]
    if (nth === undefined || frame === undefined || times === undefined) {
      if (isQuick) return
      throw new Error('the script is used up')
    }
    next[writer] = nth + 1
    times[nth] = performance.now()
    sockets[writer]?.send(frame)
  }
  const take = (me: number, message: Buffer): void =>
    findTokens(message, (writer, nth) => {
      const left = missing[writer]
      if (writer === me || left === undefined) return
      deliveries += 1
      if (!flowing) latencies.push(performance.now() - (sentAt[writer]?.[nth] ?? 0))
      left[nth] = (left[nth] ?? 0) - 1
      if (left[nth] !== 0) return
      complete += 1
      if (flowing) type(writer)
    })
  const sockets = await openAll(readers, (nth) => target.open(plan, (message) => take(nth, message)))
  await pause(500)

  const quiet = cpuOf(target.pid())
  const typed = sized(RATE * 3, 10)
  const begun = performance.now()
  for (let nth = 0; nth < typed; nth++) {
    await sleep(Math.max(0, begun + (nth * 1000) / RATE - performance.now()))
    type(nth % WRITERS)
  }
  const deadline = performance.now() + sized(10_000, 120_000)
  const isPending = (): boolean => complete < typed && performance.now() < deadline
  do await sleep(300)
  while (isPending())
  const typingCpu = cpuOf(target.pid()) - quiet
  if (complete !== typed) throw new Error(`${target.name} delivered ${complete} of ${typed} updates`)

  flowing = true
  for (let writer = 0; writer < WRITERS; writer++) for (let n = 0; n < WINDOW; n++) type(writer)
  await pause(700)
  const from = { deliveries, complete, cpu: cpuOf(target.pid()), at: performance.now() }
  await pause(2_500, () => complete > from.complete)
  const cpu = cpuOf(target.pid()) - from.cpu
  const seconds = (performance.now() - from.at) / 1000
  const [delivered, updates] = [deliveries - from.deliveries, complete - from.complete]
  for (const socket of sockets) socket.close()
  await pause(300)
  return {
    'deliveries/s, saturated': delivered / seconds,
    'CPU s per 10,000 deliveries, saturated': (cpu / delivered) * 10_000,
    'CPU s per 10,000 updates, saturated': (cpu / updates) * 10_000,
    'CPU s per 10,000 updates, 50/s': (typingCpu / typed) * 10_000,
    'p50 ms at 50/s': quantile(latencies, 0.5),
    'p99 ms at 50/s': quantile(latencies, 0.99),
  }
}
