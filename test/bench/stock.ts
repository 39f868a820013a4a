/** The server's CPU per update of a stock y-websocket client, whose edits are checked for clashes, beside a page's. */
import type * as Y from 'yjs'
import { nextClock } from '#shared/text/yjsInternals.ts'
import { type Client, openRaw } from '../harness/rawClient.ts'
import { foundCommittee, newPlanId, type Person, Server } from '../harness/relayProcess.ts'
import { type Figures, printFigures, quantile } from './figures.ts'
import { sized } from './quick.ts'
import { cpuOf } from './relayTargets.ts'
import { basePlan, textOf } from './relayText.ts'

const UPDATES = sized(300, 4)
const ROUNDS = sized(3, 1)
const SIZES = sized([40, 4_000], [40])

type Edit = (doc: Y.Doc, nth: number, writer: number) => void

const typeOn: Edit = (doc, _nth, writer) => {
  const text = textOf(doc, writer)
  text.insert(text.length, '字')
}

const replaceDigit: Edit = (doc, nth) =>
  doc.transact(() => {
    const text = textOf(doc, nth % 40)
    text.delete(0, 1)
    text.insert(0, String(nth % 10))
  })

const WORKLOADS: [name: string, edit: Edit, writers: number][] = [
  ['one client types', typeOn, 1],
  ['three clients type at once', typeOn, 3],
  ['one client replaces figures', replaceDigit, 1],
]

async function newPlan(chair: Person, blocks: number) {
  const id = newPlanId()
  await chair.request('POST', '/plans', { id, first: Buffer.from(basePlan(blocks)).toString('base64') })
  return id
}

/** Each writer makes an edit, and the next ones wait until a page has received these. */
async function write(writers: Client[], page: Client, edit: Edit): Promise<void> {
  for (let nth = 0; nth < UPDATES / writers.length; nth++) {
    for (const [writer, { doc }] of writers.entries()) edit(doc, nth, writer)
    await page.until(() =>
      writers.every(({ doc }) => nextClock(page.doc, doc.clientID) === nextClock(doc, doc.clientID)),
    )
  }
}

export async function stock(): Promise<void> {
  const server = await new Server().start()
  try {
    const chair = await foundCommittee(server)
    const measure = async (blocks: number, edit: Edit, count: number, isStock: boolean): Promise<number> => {
      const plan = await newPlan(chair, blocks)
      const options = isStock ? { subprotocol: null } : {}
      const page = await openRaw(chair, plan)
      const writers = await Promise.all(Array.from({ length: count }, () => openRaw(chair, plan, options)))
      const before = cpuOf(server.pid())
      await write(writers, page, edit)
      const used = cpuOf(server.pid()) - before
      for (const client of [page, ...writers]) client.close()
      return (used * 1000) / UPDATES
    }
    for (const blocks of SIZES) {
      const [checked, unchecked]: [Figures, Figures] = [{}, {}]
      for (const [name, edit, count] of WORKLOADS) {
        const [ours, others]: [number[], number[]] = [[], []]
        for (let round = 0; round < ROUNDS; round++) {
          ours.push(await measure(blocks, edit, count, true))
          others.push(await measure(blocks, edit, count, false))
        }
        checked[name] = quantile(ours, 0.5)
        unchecked[name] = quantile(others, 0.5)
      }
      printFigures(`CPU ms per update in ${blocks} blocks, checked and unchecked`, [checked, unchecked])
    }
  } finally {
    await server.remove()
  }
}
