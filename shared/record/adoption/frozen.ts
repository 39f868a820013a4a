import { toHexString } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import { encodeUtf8 } from 'lib0/string'
import { z } from 'zod'
import { Plan } from '#shared/plan/plan.ts'
import { AnnexIndex } from '#shared/reading/render/annex.ts'
import { Blocks, RenderedDocument } from '#shared/reading/render/tree.ts'

export const FROZEN_HEADER = { format: 'gongni-frozen', version: 1 } as const

/** What a round votes on. It is stored as canonical JSON and never computed again. */
export const FrozenPlan = z.object({
  format: z.literal(FROZEN_HEADER.format),
  version: z.literal(FROZEN_HEADER.version),
  document: RenderedDocument,
  /** See `asTyped`. */
  typed: Blocks.optional(),
  annex: AnnexIndex.optional(),
  /** As the API gives it, with offsets in the whole source text. */
  plan: Plan,
})
export type FrozenPlan = z.infer<typeof FrozenPlan>

/** Hex SHA-256. Does not use `crypto.subtle`, which plain http lacks. */
export const fingerprintOf = (canonical: string): string => toHexString(digest(encodeUtf8(canonical)))

/** Throws if the text is not a frozen plan. */
export function parseFrozen(canonical: string): FrozenPlan {
  const stored: unknown = JSON.parse(canonical)
  FrozenPlan.parse(stored)
  // Not the parser's output: a later schema must not add or drop fields.
  return stored as FrozenPlan
}
