import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'
import { RecoveryLoss } from '#shared/record/recovered.ts'
import { Me } from '../api.ts'
import { PlanParams } from '../fields.ts'
import { BINARY, type RouteGroup } from '../route.ts'

/** Holds the start link's secret, so that the server can check it before it reads the files. */
export const START_HEADER = 'gongni-start'

/** The request's body, in lib0's encoding of any value. Without `chair`, the files are only checked. */
export const RecoveryUpload = z.object({
  files: z.array(z.object({ name: z.string().max(300), bytes: z.instanceof(Uint8Array) })).min(1),
  chair: UserId.optional(),
})
export type RecoveryUpload = z.infer<typeof RecoveryUpload>

export const RecoveryProblem = z.enum(['not-recovery', 'newer', 'damaged', 'too-large', 'other-committee'])
export type RecoveryProblem = z.infer<typeof RecoveryProblem>

/** `files` names the recovery files that disagree. */
export const TitledLoss = RecoveryLoss.extend({
  title: z.string().nullable(),
  files: z.array(z.string()).optional(),
})
export type TitledLoss = z.infer<typeof TitledLoss>

export const RecoveryReport = z.object({
  committee: z.string(),
  titles: z.array(z.string().nullable()),
  members: z.int(),
  /** Who can come back as the chair: the chairs, or everybody if no file knows of one. */
  chairs: z.array(z.object({ id: UserId, name: z.string() })),
  /** People whose role no file knows. They come back as readers. */
  unknownRoles: z.int(),
  losses: z.array(TitledLoss),
})
export type RecoveryReport = z.infer<typeof RecoveryReport>

export const RecoveryAnswer = z.discriminatedUnion('status', [
  z.object({ status: z.literal('refused'), file: z.string(), problem: RecoveryProblem }),
  z.object({ status: z.literal('checked'), report: RecoveryReport }),
  z.object({ status: z.literal('recovered'), me: Me }),
])
export type RecoveryAnswer = z.infer<typeof RecoveryAnswer>

export const recoveryApi = {
  recover: {
    method: 'POST',
    path: '/start/recovery',
    summary: 'Check recovery files or rebuild a committee from them, with the setup link in `gongni-start`',
    auth: 'public',
    body: { mediaTypes: [BINARY] },
    response: RecoveryAnswer,
  },
  info: {
    method: 'GET',
    path: '/recovery',
    summary: 'Tell who recovered the committee from devices, and what is missing; null if nobody did',
    auth: 'session',
    // `by` is null for the command line.
    response: z.object({ at: z.number(), by: z.string().nullable(), losses: z.array(TitledLoss) }).nullable(),
  },
  base: {
    method: 'GET',
    path: '/plans/:plan/recovered',
    summary:
      'Get a Yjs snapshot, in base64, of the plan’s first text; null unless the committee was recovered',
    auth: 'session',
    params: PlanParams,
    response: z.object({ epoch: z.string(), snapshot: z.string() }).nullable(),
  },
} as const satisfies RouteGroup
