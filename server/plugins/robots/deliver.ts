import { hash } from 'node:crypto'
import { HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { RobotFailure } from '#shared/record/reminders/robot.ts'
import type { Robot } from '../../store/reminders/robots.ts'
import type { Deps } from '../../features/deps.ts'
import { compose, fitsOnePost, post } from './compose.ts'
import { isNight, nextMorning } from './localTime.ts'
import { isWithinPeriod, type Moment, momentsOf } from './moments.ts'
import { isTemporary, send } from './send.ts'

/** With the test messages, this stays below the services' 20 a minute. */
const SPACING_MS = 5_000
const FIRST_RETRY_MS = 30_000
const MAX_RETRY_MS = HOUR_MS / 2
/** The chair is told of temporary errors after this many in a row. */
const ATTEMPTS_BEFORE_TELLING = 5

export type Delivery = {
  /** How long a reminder waits for others to join it, or for a mistake to be undone. */
  delayMs: number
  stop: AbortSignal
}

type Message = { key: string; text: string }

/** Brings the outbox up to date, and returns what waits in it. */
async function enqueue(deps: Deps, robot: Robot, current: Moment[], at: number): Promise<Message[]> {
  const { robotOutbox } = deps.store
  const sent = await robotOutbox.keys(robot.committee, 'sent')
  const messages: Message[] = []
  for (const moment of current) {
    const text = sent.has(moment.key) ? null : await compose(deps, moment, robot)
    if (text !== null) messages.push({ key: moment.key, text })
  }
  await robotOutbox.update(
    robot.committee,
    messages.map(({ key }) => key),
    at,
  )
  const waiting = await robotOutbox.keys(robot.committee, 'waiting')
  return messages.filter(({ key }) => waiting.has(key))
}

async function record(
  { store, now }: Deps,
  robot: Robot,
  keys: string[],
  failure: RobotFailure | null,
): Promise<void> {
  const { robots, robotOutbox } = store
  const { committee } = robot
  const attempts = robot.attempts + 1
  if (failure === null) {
    await robots.recordAttempt(robot, { attempts: 0, failure, lastSentAt: now() })
    await robotOutbox.mark(committee, keys, 'sent')
    await robotOutbox.requeueFailed(committee)
  } else if (isTemporary(failure)) {
    await robots.recordAttempt(robot, {
      attempts,
      notBefore: now() + Math.min(FIRST_RETRY_MS * 2 ** robot.attempts, MAX_RETRY_MS),
      failure: attempts >= ATTEMPTS_BEFORE_TELLING ? failure : robot.failure,
    })
  } else if (await robots.recordAttempt(robot, { attempts: 0, failure }))
    // They wait until another message arrives. Later reminders are still tried, in case it was this one's content.
    await robotOutbox.mark(committee, keys, 'failed')
}

/** Posts as many of the waiting messages as fit in one. */
async function postBatch(deps: Deps, stored: Robot, waiting: Message[], stop: AbortSignal): Promise<void> {
  const { store, now, ops } = deps
  const texts = waiting.map(({ text }) => text)
  while (texts.length > 1 && !fitsOnePost(texts, stored)) texts.pop()
  const keys = waiting.slice(0, texts.length).map(({ key }) => key)
  const robot = { ...stored, notBefore: now() + SPACING_MS }
  // Written first, so that nothing is sent while the outcome could not be stored, or after a removal.
  if (!(await store.robots.recordAttempt(robot, {}))) return
  const { committee, lastSentAt } = robot
  // A retry keeps its id. A refused message returns only after another has arrived, and so gets a new one.
  const id = hash('sha256', JSON.stringify([committee, lastSentAt, keys])).slice(0, 32)
  const failure = await send(deps, robot, { id, text: post(texts, robot) }, [stop])
  await store.transaction(() => record(deps, robot, keys, failure), { committee })
  if (failure !== null) ops.log.warn({ committee, ...failure }, 'a group robot did not take a reminder')
}

/** Posts at most one message, and returns when to come back. The caller holds the robot's claim. */
export async function deliver(deps: Deps, robot: Robot, { delayMs, stop }: Delivery): Promise<number> {
  const { committee, timeZone, since, notBefore } = robot
  const at = deps.now()
  const morning = nextMorning(at, timeZone)
  const moments = (await momentsOf(deps.store, committee, at, timeZone)).filter(({ from }) => from >= since)
  const current = moments.filter((moment) => isWithinPeriod(moment, at))
  const waiting = await enqueue(deps, robot, current, at)
  const oldest = current.find(({ key }) => key === waiting[0]?.key)
  if (oldest === undefined) return Math.min(morning, moments.find(({ from }) => from > at)?.from ?? morning)
  if (isNight(at, timeZone)) return morning
  // A longer wait was stored while the clock was ahead.
  const earliest = Math.max(oldest.from + delayMs, notBefore > at + MAX_RETRY_MS ? 0 : notBefore)
  if (earliest > at) return earliest
  if ((await deps.ops.clock.fault()) !== null) return at + MAX_RETRY_MS
  // The new server has the same robot, and its links.
  if ((await deps.store.moves.find('departure', committee)) !== null) return at + MAX_RETRY_MS
  await postBatch(deps, robot, waiting, stop)
  return at
}
