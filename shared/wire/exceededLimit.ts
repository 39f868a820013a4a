import type { z } from 'zod'
import type { ExceededLimit } from '#shared/plan/validation/refusals.ts'

/** A record's keys are the sender's own. Ids and secrets have 22 characters or more. */
const SHOWN_KEY = /^[\w-]{1,21}$/u
const END_STEPS = 8

/** A path as an answer names it: of bounded length, whatever was sent. */
export function fieldPath(path: readonly PropertyKey[]): string {
  const steps = path.map(String).map((key) => (SHOWN_KEY.test(key) ? key : '*'))
  if (steps.length > 2 * END_STEPS) steps.splice(END_STEPS, steps.length - 2 * END_STEPS, '…')
  return steps.join('.')
}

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
    return [{ field: fieldPath(path), max: Number(issue.maximum), unit }]
  })
  // A huge integer also breaks the limit of safe integers.
  return limits.filter(({ field }) => field === limits[0]?.field).toSorted((a, b) => a.max - b.max)[0]
}
