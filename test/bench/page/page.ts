/**
 * `npm run bench -- page`: the plan page beside a bare TipTap editor, in one run of Chromium.
 * `PARTS=keys,words`, `BLOCKS=100,1000` and `ROUNDS=1` shorten it.
 */
import type { Browser, BrowserContext } from 'playwright-core'
import { build } from 'vite'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { InviteMade } from '#shared/wire/api.ts'
import { post } from '../../harness/adoption.ts'
import { contextOf, launch } from '../../harness/browser.ts'
import { foundCommittee, type Person, Server } from '../../harness/relayProcess.ts'
import { anchorsOf, COMMENTS, deadlineIn } from '../consultation.ts'
import { quantile } from '../figures.ts'
import { textOf } from '../typing.ts'
import { type BareServer, startBareServer } from './bareServer.ts'
import {
  KEY_BY_KEY,
  WORD_BY_WORD,
  type Rhythm,
  measureTyping,
  measureVisit,
  openForTyping,
  type Typing,
  type Visit,
} from './measures.ts'

const ROUNDS = z.coerce.number().int().positive().default(3).parse(process.env['ROUNDS'])
const SIZES = z
  .array(z.coerce.number<string>().int().min(10))
  .optional()
  .parse(process.env['BLOCKS']?.split(','))
const Part = z.enum(['visits', 'keys', 'words', 'comments'])
const PARTS = z.array(Part).default(Part.options).parse(process.env['PARTS']?.split(','))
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

const typing =
  (rhythm: Rhythm) =>
  async (context: BrowserContext, url: string): Promise<Typing> =>
    measureTyping(await openForTyping(context, url, rhythm), rhythm)

async function words(setup: Setup, blocks: number): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, blocks), typing(WORD_BY_WORD))
  report(`CPU per word, ${blocks} blocks`, pair, ({ cpuMsPerStroke }) => cpuMsPerStroke, ' ms')
}

async function keys(setup: Setup, blocks: number): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, blocks), typing(KEY_BY_KEY))
  report(`CPU per key, ${blocks} blocks`, pair, ({ cpuMsPerStroke }) => cpuMsPerStroke, ' ms')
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
  const pair = await compare(setup, [urlOf(chair, commented), urlOf(chair, plain)], typing(KEY_BY_KEY))
  console.log(`${''.padEnd(44)}${'with'.padStart(10)}${'without'.padStart(10)}`)
  report(`CPU per key, 200 blocks, ${COMMENTS} comments`, pair, ({ cpuMsPerStroke }) => cpuMsPerStroke, ' ms')
}

export async function page(): Promise<void> {
  await build({ logLevel: 'error' })
  const server = await new Server().start()
  try {
    await using bare = await startBareServer()
    await using browser = await launch()
    const setup = { browser, bare, chair: await foundCommittee(server) }
    console.log(`${`medians of ${ROUNDS}`.padEnd(44)}${'Gongni'.padStart(10)}${'bare'.padStart(10)}`)
    if (PARTS.includes('visits')) await visits(setup)
    if (PARTS.includes('keys')) for (const blocks of SIZES ?? [100, 1_000, 5_000]) await keys(setup, blocks)
    if (PARTS.includes('words')) for (const blocks of SIZES ?? [100, 1_000]) await words(setup, blocks)
    if (PARTS.includes('comments')) await typingWithComments(setup)
  } finally {
    await server.remove()
  }
}
