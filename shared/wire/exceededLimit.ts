import type { z } from 'zod'
import type { ExceededLimit } from '#shared/plan/refusals.ts'

/** The first upper limit among a schema's complaints. */
export function exceededLimit(
  issues: readonly z.core.$ZodIssue[] = [],
  parent: readonly PropertyKey[] = [],
): ExceededLimit | undefined {
  const limits = issues.flatMap((issue): ExceededLimit[] => {
    const path = [...parent, ...issue.path]
    if (issue.code === 'invalid_union')
      return issue.errors.flatMap((option) => exceededLimit(option, path) ?? [])
    if (issue.code !== 'too_big') return []
    const unit = issue.origin === 'string' ? 'characters' : issue.origin === 'array' ? 'items' : 'value'
    return [{ field: path.join('.'), max: Number(issue.maximum), unit }]
  })
  // A huge integer also breaks the limit of safe integers.
  return limits.filter(({ field }) => field === limits[0]?.field).toSorted((a, b) => a.max - b.max)[0]
}
