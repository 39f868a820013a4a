import { type Figures, printFigures, quantile } from './figures.ts'
import { acknowledgements, comingBack, RETURNING, TYPISTS } from './relayCrowd.ts'
import { fanOut, openAll, typingScripts, WRITERS } from './relayFanOut.ts'
import type { LoadSocket } from './relaySocket.ts'
import { bare, cpuOf, inFresh, memoryOf, ours, type Target } from './relayTargets.ts'
import { basePlan, findTokens, historyOf } from './relayText.ts'
import { pause, sized } from './quick.ts'

const DOCUMENTS = sized(200, 2)
const EDITS = sized(100_000, 100)
const STORM = sized(100, 2)
const BASE = basePlan()
const SCRIPTS = typingScripts(sized(40_000, 100))

/** Many plans with three connections each, in a fresh process: memory, and updates/s with one under way in each. */
async function documents(target: Target): Promise<Figures> {
  const [script = []] = SCRIPTS
  const plans = await Promise.all(Array.from({ length: DOCUMENTS }, () => target.plan(BASE)))
  // What making the plans took is not what having them open takes.
  await target.restart?.()
  const before = memoryOf(target.pid())
  let [done, flowing] = [0, false]
  const sockets: LoadSocket[] = []
  const starts: (() => Promise<void>)[] = []
  for (const plan of plans) {
    let [sent, heard] = [0, 0]
    const here: LoadSocket[] = []
    const type = (): void => {
      const frame = script[sent++]
      if (frame !== undefined) here[0]?.send(frame)
    }
    const begun = Promise.withResolvers<void>()
    starts.push(() => {
      type()
      return begun.promise
    })
    const take = (message: Buffer): void =>
      findTokens(message, () => {
        if (++heard % 2 !== 0) return
        if (heard === 2) begun.resolve()
        done += 1
        if (flowing) type()
      })
    here.push(...(await openAll(3, (nth) => target.open(plan, nth === 0 ? () => undefined : take))))
    sockets.push(...here)
  }
  await pause(3_000)
  const open = memoryOf(target.pid())
  flowing = true
  // The first key in a plan has its text read, which `comingBack` measures.
  await Promise.all(starts.map((start) => start()))
  await pause(500)
  const from = { done, cpu: cpuOf(target.pid()), at: performance.now() }
  await pause(2_500, () => done > from.done)
  const updates = done - from.done
  const cpu = cpuOf(target.pid()) - from.cpu
  const rate = (updates / (performance.now() - from.at)) * 1000
  flowing = false
  await pause(300)
  for (const socket of sockets) socket.close()
  await pause(5_000)
  return {
    'KiB per open idle document': (open - before) / DOCUMENTS,
    [`updates/s, ${DOCUMENTS} documents`]: rate,
    'CPU s per 10,000 updates': (cpu / updates) * 10_000,
    'MiB 5 s after all left': memoryOf(target.pid()) / 1024,
  }
}

/** A plan with a long history, opened right after a restart: by one client, then by 100 at once. */
async function cold(target: Target): Promise<Figures> {
  const { frames, last } = historyOf(BASE, EDITS)
  const plan = await target.plan(BASE)
  let heard: (() => void) | null = null
  let acked = 0
  const writer = await target.open(plan, (message) => {
    if (message[0] !== 100) return
    acked = (message[1] ?? 0) & 127
    for (let at = 1, scale = 128; (message[at] ?? 0) >= 128; scale *= 128)
      acked += ((message[++at] ?? 0) & 127) * scale
    heard?.()
  })
  /** Resolves when all but so many of what was sent is acknowledged. */
  const acknowledged = (sent: number, but: number): Promise<void> =>
    new Promise((resolve) => {
      heard = () => {
        if (sent - acked <= but) resolve()
      }
      heard()
    })
  const begun = performance.now()
  for (const [sent, frame] of frames.entries()) {
    writer.send(frame)
    await acknowledged(sent, 1_000)
  }
  await acknowledged(frames.length, 0)
  const took = (performance.now() - begun) / 1000
  writer.close()
  await pause(5_000)
  const open = async (count: number): Promise<number> => {
    await target.restart?.()
    const from = performance.now()
    const times = Array.from({ length: count }, async () => {
      let socket: LoadSocket | null = null
      await new Promise<void>((resolve, reject) => {
        target
          .open(plan, (message) => {
            if (message.includes(last)) resolve()
          })
          .then((one) => {
            socket = one
          }, reject)
      })
      return { at: performance.now() - from, socket }
    })
    const all = await Promise.all(times)
    return Math.max(...all.map(({ at }) => at))
  }
  const one: number[] = []
  while (one.length < sized(3, 1)) one.push(await open(1))
  return {
    'edits/s while loading': EDITS / took,
    'ms to open': quantile(one, 0.5),
    [`ms until the last of ${STORM} has it`]: await open(STORM),
    'MiB after that': memoryOf(target.pid()) / 1024,
    ...target.disk?.(),
  }
}

/** The relay beside a server that only broadcasts, in one run; the second column is that server's. */
export async function relay(): Promise<void> {
  for (const readers of sized([20, 100], [WRITERS + 1]))
    printFigures(`one plan, ${readers} clients, ${WRITERS} of them writing`, [
      await inFresh(
        () => ours(readers),
        (target) => fanOut(target, readers, SCRIPTS),
      ),
      await inFresh(bare, (target) => fanOut(target, readers, SCRIPTS)),
    ])
  printFigures(`${DOCUMENTS} plans with 3 clients each`, [
    await inFresh(() => ours(DOCUMENTS * 3), documents),
    await inFresh(bare, documents),
  ])
  printFigures(`a plan after ${EDITS} edits`, [await inFresh(() => ours(STORM + 1), cold)])
  printFigures(`${TYPISTS} writers in one plan`, [await inFresh(() => ours(TYPISTS), acknowledgements)])
  printFigures(`${RETURNING} clients after a restart`, [await inFresh(() => ours(RETURNING), comingBack)])
}
