/** Decisions as 0.7 to 0.9 stored them. */
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { type QuotedPart, partRefOf } from '#shared/plan/decisions/parts.ts'
import { decisionsFromVerdicts } from '#shared/upgrade/front/verdictKeys.ts'

/** The rejections of rows with these words, as they are read from a stored draft. */
export const oldRejections = (rows: readonly QuotedPart[]): Decisions =>
  decisionsOf(
    decisionsFromVerdicts(
      Object.fromEntries(rows.map(partRefOf).map(({ block, part }) => [`${block} ${part}`, 'wrong'])),
    ),
  )
