/**
 * `npm run bench -- page`: the plan page beside a bare TipTap editor, in one run of Chromium.
 * `PARTS=keys,words`, `BLOCKS=100,1000` and `ROUNDS=1` shorten it. `CADDY=1` puts both behind Caddy.
 */
import assert from 'node:assert/strict'
import type { BrowserContext, Page } from 'playwright-core'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { InviteMade } from '#shared/wire/api.ts'
import { post } from '../../harness/adoption.ts'
import { OFFICE_HOST, type Person } from '../../harness/relayProcess.ts'
import { textFor } from '../../harness/testServer.ts'
import { anchorsOf, COMMENTS, deadlineIn } from '../consultation.ts'
import { textOf } from '../typing.ts'
import { type BareServer, startBareServer } from './bareServer.ts'
import { checkDelivery } from './delivery.ts'
import {
  compare,
  newProfile,
  type Pair,
  printHeading,
  report,
  ROUNDS,
  type Stack,
  urlOf,
  withStack,
} from './compare.ts'
import {
  FIRST_KEY,
  KEY_BY_KEY,
  SETTLE_MS,
  SLOW_WORDS,
  WORD_BY_WORD,
  type Rhythm,
  measureScrolling,
  measureTyping,
  measureVisit,
  openForTyping,
  type Typing,
  WHEEL,
  type Visit,
} from './measures.ts'
import { planOf } from './tablePlans.ts'
import { pause, sized } from '../quick.ts'

const SIZES = z
  .array(z.coerce.number<string>().int().min(10))
  .optional()
  .parse(process.env['BLOCKS']?.split(',') ?? sized(undefined, ['20']))
const Part = z.enum(['visits', 'keys', 'words', 'slow-words', 'rows', 'comments'])
const PARTS = z.array(Part).default(Part.options).parse(process.env['PARTS']?.split(','))
/** The benchmark fails above these multiples of the bare editor or, for the last two, of a plan without comments. */
const MAX_RATIO = { firstVisit: 2.3, reopening: 3, word: 2.3, commentedKey: 1.5, commentedScroll: 1.5 }
const FIRST_HEADING = '指导思想'
/** Few enough comments each to stay under the rate limit. */
const COMMENTERS = sized(40, 2)
const ROWS = sized(1_000, 20)
const COMMENTED_BLOCKS = sized(200, 20)

type Setup = Stack & { bare: BareServer }

async function bothEditors(setup: Setup, blocks: number): Promise<[string, string]> {
  const text = textOf(blocks)
  return [urlOf(setup, await setup.chair.createPlan(text)), setup.bare.add(text)]
}

async function visits(setup: Setup): Promise<void> {
  const text = textOf(100)
  const plan = await setup.chair.createPlan(text)
  const storedKeys = async (): Promise<number> =>
    (await textFor(setup.chair, plan)).split(FIRST_KEY).length - 1
  let typedKeys = 0
  const visit = (context: BrowserContext, url: string): Promise<Visit> => {
    if (url === urlOf(setup, plan)) typedKeys += 1
    return measureVisit(context, url, FIRST_HEADING, async () => (await storedKeys()) >= typedKeys)
  }
  const pair = await compare(setup, [urlOf(setup, plan), setup.bare.add(text)], async (context, url) => {
    const first = await visit(context, url)
    return { first, repeat: await visit(context, url) }
  })
  assert.equal(await storedKeys(), 2 * ROUNDS, 'the server lacks the first key of a visit')
  report('first visit until readable', pair, ({ first }) => first.readableMs / 1000, ' s')
  report(
    'first visit until editable',
    pair,
    ({ first }) => first.editableMs / 1000,
    ' s',
    MAX_RATIO.firstVisit,
  )
  report('requests until then', pair, ({ first }) => first.requests, '')
  report('size of those requests', pair, ({ first }) => first.kB, ' kB')
  report('repeat visit until editable', pair, ({ repeat }) => repeat.editableMs / 1000, ' s')
  report('repeat visit, CPU until editable', pair, ({ repeat }) => repeat.cpuMs, ' ms', MAX_RATIO.reopening)
  report('requests until then', pair, ({ repeat }) => repeat.requests, '')
  report('size of those requests', pair, ({ repeat }) => repeat.kB, ' kB')
}

const typing =
  (rhythm: Rhythm) =>
  async (context: BrowserContext, url: string): Promise<Typing> =>
    measureTyping(await openForTyping(context, url, rhythm), rhythm)

async function words(setup: Setup, blocks: number, rhythm: Rhythm, limit?: number): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, blocks), typing(rhythm))
  report(
    `CPU per word, ${rhythm.intervalMs} ms apart, ${blocks} blocks`,
    pair,
    ({ cpuMsPerStroke }) => cpuMsPerStroke,
    ' ms',
    limit,
  )
}

async function keys(setup: Setup, blocks: number): Promise<void> {
  const pair = await compare(setup, await bothEditors(setup, blocks), typing(KEY_BY_KEY))
  report(`CPU per key, ${blocks} blocks`, pair, ({ cpuMsPerStroke }) => cpuMsPerStroke, ' ms')
  report(`JavaScript heap, ${blocks} blocks`, pair, ({ heapMB }) => heapMB, ' MB')
}

/** A plan in which nearly every line has chips. */
async function rows(setup: Setup): Promise<void> {
  const text = planOf('months', ROWS)
  for (const [name, rhythm] of [
    ['key', KEY_BY_KEY],
    ['word', WORD_BY_WORD],
  ] as const) {
    const urls: [string, string] = [urlOf(setup, await setup.chair.createPlan(text)), setup.bare.add(text)]
    const pair = await compare(setup, urls, typing(rhythm))
    report(`CPU per ${name}, ${ROWS} rows`, pair, ({ cpuMsPerStroke }) => cpuMsPerStroke, ' ms')
    if (name === 'key') report(`JavaScript heap, ${ROWS} rows`, pair, ({ heapMB }) => heapMB, ' MB')
  }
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

async function withComments(setup: Setup): Promise<void> {
  const { chair } = setup
  const [commented, plain] = [
    await commentedPlan(chair, COMMENTED_BLOCKS),
    await chair.createPlan(textOf(COMMENTED_BLOCKS)),
  ]
  const pair: Pair<Typing & { cpuMsPerNotch: number }> = [[], []]
  for (let round = 0; round < ROUNDS; round++) {
    await using first = await newProfile(setup)
    await using second = await newProfile(setup)
    const tabs = await Promise.all([
      openForTyping(first, urlOf(setup, commented), KEY_BY_KEY),
      openForTyping(second, urlOf(setup, plain), KEY_BY_KEY),
    ])
    await tabs[0].locator('.comment-margin .thread').first().waitFor()
    // The margin's code puts off prefetching, which would be counted as typing.
    await pause(SETTLE_MS)
    // The pages take keys and notches in turn: a machine's speed can drift by more than the limit allows between two visits.
    const inTurn = <T>(intervalMs: number, measure: (tab: Page) => Promise<T>): Promise<[T, T]> => {
      const measureSide = async (side: 0 | 1): Promise<T> => {
        if (side === round % 2) await pause(intervalMs / 2)
        return measure(tabs[side])
      }
      return Promise.all([measureSide(0), measureSide(1)])
    }
    const typed = await inTurn(KEY_BY_KEY.intervalMs, (tab) => measureTyping(tab, KEY_BY_KEY))
    const scrolled = await inTurn(WHEEL.intervalMs, measureScrolling)
    for (const side of [0, 1] as const) pair[side].push({ ...typed[side], cpuMsPerNotch: scrolled[side] })
  }
  printHeading('', 'with', 'without')
  report(
    `CPU per key, ${COMMENTED_BLOCKS} blocks, ${COMMENTS} comments`,
    pair,
    ({ cpuMsPerStroke }) => cpuMsPerStroke,
    ' ms',
    MAX_RATIO.commentedKey,
  )
  report(
    'CPU per notch of the mouse wheel',
    pair,
    ({ cpuMsPerNotch }) => cpuMsPerNotch,
    ' ms',
    MAX_RATIO.commentedScroll,
  )
}

export const page = (): Promise<void> =>
  withStack(async (stack) => {
    await using bare = await startBareServer(OFFICE_HOST, stack.caddy)
    const setup = { ...stack, bare }
    if (stack.caddy) await checkDelivery(stack)
    printHeading(`medians of ${ROUNDS}`, 'Gongni', 'bare')
    if (PARTS.includes('visits')) await visits(setup)
    if (PARTS.includes('keys')) for (const blocks of SIZES ?? [100, 1_000, 5_000]) await keys(setup, blocks)
    if (PARTS.includes('words'))
      for (const blocks of SIZES ?? [100, 1_000]) await words(setup, blocks, WORD_BY_WORD, MAX_RATIO.word)
    if (PARTS.includes('slow-words'))
      for (const blocks of SIZES ?? [100]) await words(setup, blocks, SLOW_WORDS)
    if (PARTS.includes('rows')) await rows(setup)
    if (PARTS.includes('comments')) await withComments(setup)
  })
