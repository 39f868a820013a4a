import { z } from 'zod'
import type { Round } from './rounds.ts'

/** A name that the committee had until the chair changed it. */
export const FormerName = z.object({ name: z.string(), until: z.number() })
export type FormerName = z.infer<typeof FormerName>

/** The committee's name when a round ended; until then, its present one. `former` is oldest first. */
export const nameDuring = (round: Round | null, name: string, former: readonly FormerName[] = []): string =>
  former.find(({ until }) => until > (round?.end?.at ?? Infinity))?.name ?? name
