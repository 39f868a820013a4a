/**
 * A large congress on default settings, from one address: delegates join, read, comment and vote. It fails if a request is
 * refused, a socket misses an event, or an accepted event is missing after `kill -9`.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PlanId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { MAX_THREADS_PER_ANSWER } from '#shared/record/consultation.ts'
import type { StampedPlanEvent } from '#shared/record/events.ts'
import { replay } from '#shared/record/reduce.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { FrozenCopy } from '#shared/wire/adoption.ts'
import { InviteMade } from '#shared/wire/api.ts'
import { closeBallot, openBallot, post, vote } from '../harness/adoption.ts'
import { contextOf, launch, openPlanPage } from '../harness/browser.ts'
import { CommentsPanel } from '../pages/comments.ts'
import { storedDoc } from '../harness/testServer.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { Delegate, fetchJournal, getJson } from './consultationDelegate.ts'
import { quantile, spread } from './figures.ts'
import { keystrokeTimes, NO_FRAME_LIMIT, textOf } from './typing.ts'
import { sized } from './quick.ts'

const DELEGATES = sized(500, 4)
/** Two leave the paragraph that is typed in without a comment, whose card would take the focus after a while. */
export const COMMENTS = sized(2_000, 2)
const BLOCKS = sized(200, 20)
const SECONDS = sized({ arrive: 20, comment: 40, vote: 20 }, { arrive: 0, comment: 0, vote: 0 })
const QUOTE_LENGTH = 6

/** Open loop: each task starts on schedule and is timed from then, so a slow server cannot slow the load. */
async function paced<T>(
  label: string,
  count: number,
  seconds: number,
  task: (index: number) => Promise<T>,
): Promise<T[]> {
  const start = performance.now()
  const times: number[] = []
  const results = await Promise.allSettled(
    Array.from({ length: count }, async (_, index) => {
      const due = start + (index * seconds * 1000) / count
      await sleep(Math.max(0, due - performance.now()))
      const result = await task(index)
      times.push(performance.now() - due)
      return result
    }),
  )
  const elapsed = ((performance.now() - start) / 1000).toFixed(1)
  console.log(`${label}, in ${elapsed} s: ${spread(times, 'ms')}, ${count - times.length} refused or failed`)
  return results.map((result) => {
    if (result.status === 'rejected') throw result.reason
    return result.value
  })
}

const cycle = <T>(items: readonly T[], index: number): T =>
  items[index % items.length] ?? assert.fail('empty list')

export function deadlineIn(days: number): { date: string; closesAt: number } {
  const closesAt = Date.now() + days * 86_400_000
  return { date: new Date(closesAt).toISOString().slice(0, 10), closesAt }
}

/** Overlapping quotes in every block. */
export async function anchorsOf(server: Server, plan: PlanId): Promise<Anchor[]> {
  const source = passagesOfDoc(await storedDoc(server, plan))
  return Array.from({ length: COMMENTS }, (_, index) => {
    const passage = index % source.passages.length
    const { length } = cycle(source.passages, index).text
    const offset = (3 * Math.floor(index / source.passages.length)) % length
    const to = { passage, offset: Math.min(length, offset + QUOTE_LENGTH) }
    return anchorOn(source, { from: { passage, offset }, to }) ?? []
  }).flat()
}

async function compareTyping(chair: Person, commented: PlanId): Promise<void> {
  const plain = await chair.createPlan(textOf(BLOCKS))
  const [without, withComments]: [number[], number[]] = [[], []]
  await using browser = await launch(NO_FRAME_LIMIT)
  // In this order, a drift in the machine's speed affects both alike.
  for (const plan of sized([plain, commented, commented, plain], [plain, commented])) {
    await using context = await contextOf(browser, chair)
    const page = await openPlanPage(context, chair, plan)
    if (plan === commented) await page.locator('[data-thread]').first().waitFor()
    await new CommentsPanel(page).open()
    const times = plan === plain ? without : withComments
    times.push(...(await keystrokeTimes(page)))
    await page.getByText('已保存', { exact: true }).first().waitFor()
  }
  console.log(`keystroke, no comments, alone: ${spread(without, 'ms')}`)
  console.log(`keystroke, ${COMMENTS} open comments, ${DELEGATES} present: ${spread(withComments, 'ms')}`)
  console.log(
    `typing ratio: ${(quantile(withComments, 0.5) / quantile(without, 0.5)).toFixed(2)} (aim: 1.20)`,
  )
}

async function verifyDelivery(delegates: readonly Delegate[], head: number): Promise<void> {
  const missed = () =>
    delegates.filter(({ seq, gaps, hasText, socket }) => seq < head || gaps > 0 || !hasText || socket.closed)
  for (let tries = 0; tries < sized(100, 1_200) && missed().length > 0; tries++) await sleep(100)
  assert.equal(missed().length, 0, 'delegates were disconnected or missed an event')
}

async function verifyStored(
  chair: Person,
  plan: PlanId,
  accepted: readonly StampedPlanEvent[],
): Promise<void> {
  await chair.server.stop('SIGKILL')
  await chair.server.start()
  const journal = await fetchJournal(chair, plan)
  for (const event of accepted) assert.deepEqual(journal[event.seq - 1], event)
  const state = replay(journal)
  assert.equal(state.consultation.readers.size, DELEGATES + 1)
  assert.equal(state.consultation.answers.size, COMMENTS)
  assert.equal(state.rounds[0]?.votes.size, DELEGATES)
  assert.equal(state.stage, 'adopted')
  console.log(`floor holds: none refused, no socket missed an event, all ${journal.length} survived kill -9`)
}

async function run(server: Server, delegates: Delegate[]): Promise<void> {
  const chair = await foundCommittee(server)
  const plan = await chair.createPlan(textOf(BLOCKS))
  const anchors = await anchorsOf(server, plan)
  await post(chair, plan, { kind: 'consultation-opened', deadline: deadlineIn(1) })
  const invite = await chair.request('POST', '/invites', {
    role: 'delegate',
    days: 7,
    plan,
    maxUses: DELEGATES,
  })
  const { token } = InviteMade.parse(await invite.json())

  const reads = await paced(
    'join, connect, load and mark as read',
    DELEGATES,
    SECONDS.arrive,
    async (index) => {
      const person = await chair.join(token, `代表${index + 1}`)
      const delegate = new Delegate(person, plan)
      delegates.push(delegate)
      await Promise.all([delegate.open(), fetchJournal(person, plan), getJson(person, '/members')])
      return post(person, plan, { kind: 'consultation-read' })
    },
  )
  const people = delegates.map(({ person }) => person)
  const comments = await paced('comment', COMMENTS, SECONDS.comment, (index) =>
    post(cycle(people, index), plan, {
      kind: 'comment',
      anchor: cycle(anchors, index),
      text: `第${index + 1}条：建议写明负责人、完成时间和经费来源，并兼顾两个校区的教职工。`,
    }).then((event) => cycle(delegates, index).catchUp(event)),
  )
  await compareTyping(chair, plan)

  const answers = await paced(
    `answer ${MAX_THREADS_PER_ANSWER} at once`,
    Math.ceil(COMMENTS / MAX_THREADS_PER_ANSWER),
    2,
    (index) => {
      const start = index * MAX_THREADS_PER_ANSWER
      const threads = comments.slice(start, start + MAX_THREADS_PER_ANSWER).map(({ id }) => id)
      return post(chair, plan, { kind: 'comments-answered', threads, decision: 'accepted', text: '' })
    },
  )
  const ballot = await openBallot(chair, plan, people)
  const votes = await paced('load the frozen text and vote', DELEGATES, SECONDS.vote, async (index) => {
    const person = cycle(people, index)
    const { canonical } = FrozenCopy.parse(await getJson(person, `/plans/${plan}/frozen`))
    const event = await vote(
      person,
      { ...ballot, fingerprint: fingerprintOf(canonical) },
      index % 10 === 0 ? 'no' : 'yes',
    )
    return cycle(delegates, index).catchUp(event)
  })
  await verifyDelivery(
    delegates,
    (await closeBallot(chair, ballot, { date: new Date().toISOString().slice(0, 10) })).seq,
  )
  const peakKib = Number(/VmHWM:\s+(\d+)/u.exec(readFileSync(`/proc/${server.pid()}/status`, 'utf8'))?.[1])
  console.log(`server peak RSS: ${Math.round((peakKib * 1024) / 1e6)} MB (aim: 300 MB, and p99 under 200 ms)`)
  await verifyStored(chair, plan, [...reads, ...comments, ...answers, ...votes])
}

export async function consultation(): Promise<void> {
  const server = await new Server().start()
  const delegates: Delegate[] = []
  try {
    await run(server, delegates)
  } finally {
    for (const delegate of delegates) delegate.close()
    await server.remove()
  }
}
