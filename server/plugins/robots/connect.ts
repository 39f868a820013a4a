import { randomUUID } from 'node:crypto'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Locale, RobotFailure } from '#shared/record/reminders/robot.ts'
import { REMINDER_WORDS } from '#shared/record/reminders/words.ts'
import { isShareable } from '../../lib/addresses.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Deps } from '../../features/deps.ts'
import { actAs } from '../../features/people/authorize.ts'
import { post, sender } from './compose.ts'
import { send } from './send.ts'
import { serviceOf } from './services.ts'

type Request = Locale & { address?: string | undefined; secret: string }

/** Sends a test message. Only if it arrives is the robot stored, and what it failed to post is queued again. */
export async function connectRobot(deps: Deps, by: Session, request: Request): Promise<RobotFailure | null> {
  const { robots, robotOutbox } = deps.store
  const { committee } = by
  const stored = request.address === undefined ? await robots.find(committee) : null
  const { address = '', secret, lang, timeZone } = stored ?? request
  const service = serviceOf(address, deps.robotOrigins)
  if (service === null) return { reason: 'address', code: null }
  const robot = { service, address, secret, lang, timeZone }
  // 钉钉 refuses some links, which must show now and not with the first reminder.
  const link = isShareable(deps.url()) ? `\n${deps.url()}` : ''
  const text = (await sender(deps, committee, robot)) + REMINDER_WORDS[lang].test + link
  const failure = await send(deps, robot, { id: randomUUID(), text: post([text], robot) })
  if (failure !== null) return failure
  await actAs(deps, by, mayInvite, async (_caller, at) => {
    await robotOutbox.requeueFailed(committee)
    await robots.save(committee, robot, at)
  })
  return null
}

export function removeRobot(deps: Deps, by: Session): Promise<void> {
  return actAs(deps, by, mayInvite, async ({ committee }) => {
    await deps.store.robots.remove(committee)
    await deps.store.robotOutbox.clear(committee)
  })
}
