import { z } from 'zod'
import { mayInvite } from '#shared/record/permissions.ts'
import { BackupStatus } from '../backups.ts'
import { Empty } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** Clocks that differ by less agree. A wrong time zone stays below it. */
export const CLOCK_TOLERANCE_MS = 18 * 3_600_000

/** Why the server's clock is taken to be wrong: it is before the newest event, or most devices disagree with it. */
export const ClockFault = z.enum(['behind-record', 'behind-devices', 'ahead-of-devices'])
export type ClockFault = z.infer<typeof ClockFault>

export const ServerStatus = z.object({
  /** With these two, a signed-out device can tell a removal from a restore and from another server. */
  installation: z.string().describe('The installation’s id, which a restore keeps.'),
  epoch: z.string().describe('Changes when a backup is restored, or a move arrives.'),
  now: z.number(),
  clockFault: ClockFault.nullable(),
  /** The database file was replaced or deleted under the running server, which saves nothing more. */
  isDataReplaced: z.literal(true).optional(),
  isEmpty: z.literal(true).optional().describe('No committee has been founded yet.'),
  movingTo: z.string().optional().describe('The address that all committees here are moving to.'),
  /** For a chair only. */
  backup: BackupStatus.optional(),
  icp: z.string().optional().describe('The site’s ICP filing number, if GONGNI_ICP is set.'),
})
export type ServerStatus = z.infer<typeof ServerStatus>

/** The ministry's register, to which an ICP filing number must link. */
export const ICP_REGISTER = 'https://beian.miit.gov.cn/'

/** The page for old browsers, which takes the secret as `?key=`. */
export const PLAIN_SETTINGS = '/settings/plain'

export const serverApi = {
  status: {
    method: 'GET',
    path: '/server',
    summary:
      'Get the installation’s id and epoch, and compare clocks; a chair also gets the state of the backups',
    auth: 'public',
    query: z.object({ clock: z.coerce.number().int().optional() }),
    response: ServerStatus,
  },
  confirmClock: {
    method: 'POST',
    path: '/server/clock',
    summary: 'Confirm that the server’s clock is right although the record has later events',
    auth: 'session',
    role: mayInvite,
    response: Empty,
  },
  openSettings: {
    method: 'POST',
    path: '/server/settings',
    summary: 'Have the launcher’s server open its settings page, for a chair at that computer',
    auth: 'session',
    whileMoving: true,
    role: mayInvite,
    response: Empty,
  },
} as const satisfies RouteGroup
