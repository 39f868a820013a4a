import { z } from 'zod'
import { mayInvite } from '#shared/record/permissions.ts'
import { Locale, RobotFailure, RobotService } from '#shared/record/reminders/robot.ts'
import { Empty } from '#shared/wire/fields.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

export const MAX_ROBOT_ADDRESS_LENGTH = 500

/** Never includes the address or the secret. */
export const RobotStatus = z.object({
  service: RobotService,
  timeZone: z.string(),
  lastSentAt: z.number(),
  /** Messages in the outbox. */
  waiting: z.number(),
  failure: RobotFailure.nullable(),
})
export type RobotStatus = z.infer<typeof RobotStatus>

export const Reminder = z.object({
  key: z.string(),
  text: z.string(),
  /** Whether the robot has posted it. */
  isSent: z.boolean(),
})
export type Reminder = z.infer<typeof Reminder>

const CHAIR = { auth: 'session', role: mayInvite } as const
const ROBOT = { ...CHAIR, path: '/robot' } as const

export const reminderApi = {
  list: {
    ...CHAIR,
    method: 'GET',
    path: '/reminders',
    summary: 'List the current messages for the group chat; a robot’s language and time zone take precedence',
    query: Locale,
    response: z.object({ reminders: z.array(Reminder), failure: RobotFailure.nullable() }),
  },
  robot: {
    ...ROBOT,
    method: 'GET',
    summary: 'Get the state of the group robot, or null',
    response: RobotStatus.nullable(),
  },
  connect: {
    ...ROBOT,
    method: 'PUT',
    summary: 'Send a test message, and keep the robot if it arrives; without an address, test the stored one',
    body: Locale.extend({
      address: z.string().trim().max(MAX_ROBOT_ADDRESS_LENGTH).optional(),
      secret: z.string().trim().max(MAX_ROBOT_ADDRESS_LENGTH).default(''),
    }),
    response: z.object({ failure: RobotFailure.nullable() }),
  },
  setTimeZone: {
    ...ROBOT,
    method: 'PATCH',
    summary: 'Change the robot’s time zone',
    body: Locale.pick({ timeZone: true }),
    response: Empty,
  },
  remove: { ...ROBOT, method: 'DELETE', summary: 'Remove the robot and its outbox', response: Empty },
} as const satisfies RouteGroup
