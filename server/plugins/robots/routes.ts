import { type Reminder, reminderApi } from '#shared/plugins/robots/routes.ts'
import type { Deps } from '../../features/deps.ts'
import { compose } from './compose.ts'
import { connectRobot, removeRobot } from './connect.ts'
import { isWithinPeriod, momentsOf } from './moments.ts'
import { serviceOf } from './services.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import type { Handle } from '../../http/routes/router.ts'

/** Per committee. 钉钉 blocks a robot for ten minutes after more than 20 messages in one. */
const TESTS_PER_MINUTE = 4

/** Messages for the group chat, and the robot that posts them. */
export function reminderRoutes(handle: Handle, deps: Deps): void {
  const { store, now } = deps
  const tests = new RateLimiter(TESTS_PER_MINUTE, now)

  handle(reminderApi.list, async ({ by: { committee }, query }) => {
    const robot = await store.robots.find(committee)
    const locale = robot ?? query()
    const sent = await store.robotOutbox.keys(committee, 'sent')
    const at = now()
    const reminders: Reminder[] = []
    for (const moment of await momentsOf(store, committee, at, locale.timeZone)) {
      const text = isWithinPeriod(moment, at) ? await compose(deps, moment, locale) : null
      if (text !== null) reminders.push({ key: moment.key, text, isSent: sent.has(moment.key) })
    }
    return { reminders, failure: robot?.failure ?? null }
  })

  handle(reminderApi.robot, async ({ by: { committee } }) => {
    const robot = await store.robots.find(committee)
    if (robot === null) return null
    const { service, timeZone, lastSentAt, failure } = robot
    const { size: waiting } = await store.robotOutbox.keys(committee, 'waiting')
    return { service, timeZone, lastSentAt, waiting, failure }
  })

  handle(reminderApi.connect, async ({ by, body }) => {
    const request = await body()
    const isSendable = request.address === undefined || serviceOf(request.address, deps.robotOrigins) !== null
    if (isSendable && !tests.allows(by.committee)) throw new ApiError('too-many')
    return { failure: await connectRobot(deps, by, request) }
  })

  handle(reminderApi.setTimeZone, async ({ by, body }) =>
    store.robots.setTimeZone(by.committee, (await body()).timeZone),
  )

  handle(reminderApi.remove, ({ by }) => removeRobot(deps, by))
}
