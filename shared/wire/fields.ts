/** Schemas that several route groups use. */
import { z } from 'zod'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_ANONYMOUS_BODY_BYTES, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'

export const Empty = z.object({})
export const PlanParams = z.object({ plan: PlanId })
export const UserParams = z.object({ user: UserId })
export const Name = z.string().trim().min(1).max(MAX_NAME_LENGTH)

/** A link's secret, carried only in URL fragments and request bodies. */
export const LinkToken = z.string().regex(/^[A-Za-z0-9_-]{22,64}$/)
export const TokenBody = z.object({ token: LinkToken })

/** The start of a route that somebody without a session posts to. */
export const anonymous = { method: 'POST', auth: 'public', maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES } as const
