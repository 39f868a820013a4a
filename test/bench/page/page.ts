/** `npm run bench -- page`: the plan page beside a bare TipTap editor, in one run of Chromium. */
import type { Browser, BrowserContext } from 'playwright-core'
import { build } from 'vite'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { InviteMade } from '../../../shared/wire/api.ts'
import { post } from '../../harness/adoption.ts'
import { contextOf, launch } from '../../harness/browser.ts'
import { foundCommittee, type Person, Server } from '../../harness/relayProcess.ts'
import { anchorsOf, COMMENTS, deadlineIn } from '../consultation.ts'
import { quantile } from '../figures.ts'
import { textOf } from '../typing.ts'
import { type BareServer, startBareServer } from './bareServer.ts'
import { measureTyping, measureVisit, openForTyping, type Typing, type Visit } from './measures.ts'

const ROUNDS = 3
const FIRST_HEADING = '指导思想'
/** Few enough comments each to stay under the rate limit. */
const COMMENTERS = 40

type Setup = { browser: Browser; chair: Person; bare: BareServer }
type Pair<T> = [subject: T[], yardstick: T[]]

const urlOf = ({ server }: Person, plan: PlanId): string => `${server.url}/plan/${plan}`

/** Alternates between the two addresses, each time in a new browser profile. */
async function compare<T>(
  { browser, chair }: Setup,
  urls: readonly [string, string],
  measure: (context: BrowserContext, url: string) => Promise<T>,
): Promise<Pair<T>> {
  const results: Pair<T> = [[], []]
  for (let round = 0; round < ROUNDS; round++)
    for (const side of [0, 1] as const) {
      await using context = await contextOf(browser, chair, { serviceWorker: true })
      results[side].push(await measure(context, urls[side]))
    }
  return results
}

/** Prints the two medians and their ratio. */
function report<T>(label: string, pair: Pair<T>, value: (result: T) => number, unit: string): void {
  const [subject = 0, yardstick = 0] = pair.map((results) => quantile(results.map(value), 0.5))
  const [a, b] = [subject, yardstick].map((median) => `${Number(median.toPrecision(3))}${unit}`.padStart(10))
  console.log(`${label.padEnd(44)}${a}${b}${(subject / yardstick).toFixed(2).padStart(8)}×`)
}

async function bothEditors({ chair, bare }: Setup, blocks: number): Promise<[string, string]> {
  const text = textOf(blocks)
  return [urlOf(chair, await chair.createPlan(text)), bare.add(text)]
}

async function visits(setup: Setup): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, 100), async (context, url) => {
    const first: Visit = await measureVisit(context, url, FIRST_HEADING)
    return { first, repeat: await measureVisit(context, url, FIRST_HEADING) }
  })
  report('first visit until readable', pair, ({ first }) => first.readableMs / 1000, ' s')
  report('first visit until editable', pair, ({ first }) => first.editableMs / 1000, ' s')
  report('requests until then', pair, ({ first }) => first.requests, '')
  report('size of those requests', pair, ({ first }) => first.kB, ' kB')
  report('repeat visit until editable', pair, ({ repeat }) => repeat.editableMs / 1000, ' s')
}

const type = async (context: BrowserContext, url: string): Promise<Typing> =>
  measureTyping(await openForTyping(context, url))

async function typing(setup: Setup, blocks: number): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, blocks), type)
  report(`CPU per key, ${blocks} blocks`, pair, ({ cpuMsPerKey }) => cpuMsPerKey, ' ms')
  report(`JavaScript heap, ${blocks} blocks`, pair, ({ heapMB }) => heapMB, ' MB')
}

/** A plan with open comments on every block. */
export async function commentedPlan(chair: Person, blocks: number): Promise<PlanId> {
  const plan = await chair.createPlan(textOf(blocks))
  const anchors = await anchorsOf(chair.server, plan)
  const invite = await chair.request('POST', '/invites', {
    role: 'delegate',
    days: 7,
    plan,
    maxUses: COMMENTERS,
  })
  const { token } = InviteMade.parse(await invite.json())
  await post(chair, plan, { kind: 'consultation-opened', deadline: deadlineIn(1) })
  for (let index = 0; index < COMMENTERS; index++) {
    const person = await chair.join(token, `代表${index + 1}`)
    const own = anchors.filter((_, at) => at % COMMENTERS === index)
    await Promise.all(
      own.map((anchor) => post(person, plan, { kind: 'comment', anchor, text: '请写明经费。' })),
    )
  }
  return plan
}

async function typingWithComments(setup: Setup): Promise<void> {
  const { chair } = setup
  const [commented, plain] = [await commentedPlan(chair, 200), await chair.createPlan(textOf(200))]
  const pair = await compare(setup, [urlOf(chair, commented), urlOf(chair, plain)], type)
  console.log(`${''.padEnd(44)}${'with'.padStart(10)}${'without'.padStart(10)}`)
  report(`CPU per key, 200 blocks, ${COMMENTS} comments`, pair, ({ cpuMsPerKey }) => cpuMsPerKey, ' ms')
}

export async function page(): Promise<void> {
  await build({ logLevel: 'error' })
  const server = await new Server().start()
  try {
    await using bare = await startBareServer()
    await using browser = await launch()
    const setup = { browser, bare, chair: await foundCommittee(server) }
    console.log(`${`medians of ${ROUNDS}`.padEnd(44)}${'Gongni'.padStart(10)}${'bare'.padStart(10)}`)
    await visits(setup)
    for (const blocks of [100, 1_000, 5_000]) await typing(setup, blocks)
    await typingWithComments(setup)
  } finally {
    await server.remove()
  }
}
