import type { z } from 'zod'
import type { Fault } from '#shared/plan/validation/refusals.ts'
import { fieldPath } from './exceededLimit.ts'

/** Room for the list of all kinds of event. */
const MAX_REASON_LENGTH = 1_500

type Path = readonly PropertyKey[]
type Found = { path: Path; reason: string }

/** How many steps of the path exist in the input. */
function depthIn(input: unknown, path: Path): number {
  let value = input
  for (const [depth, key] of path.entries()) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return depth
    value = Reflect.get(value, key)
  }
  return path.length
}

function find([issue]: readonly z.core.$ZodIssue[], input: unknown, parent: Path): Found {
  const path = [...parent, ...(issue?.path ?? [])]
  // Of zod's messages, only this one quotes the input.
  if (issue?.code === 'unrecognized_keys')
    return { path: [...path, ...issue.keys.slice(0, 1)], reason: 'Unknown field' }
  const options = issue?.code === 'invalid_union' ? issue.errors.map((one) => find(one, input, path)) : []
  // The sender meant the option that reaches furthest into what was sent.
  const [best] = options.toSorted((a, b) => depthIn(input, b.path) - depthIn(input, a.path))
  if (best === undefined) return { path, reason: issue?.message ?? 'Invalid input' }
  const alike = options.filter((option) => option.path.join('.') === best.path.join('.'))
  return { path: best.path, reason: [...new Set(alike.map(({ reason }) => reason))].join('; or ') }
}

/** The first of a schema's complaints about `input`, in bounded words that quote none of its values. */
export function firstFault(issues: readonly z.core.$ZodIssue[], input: unknown): Fault {
  const { path, reason } = find(issues, input, [])
  return { field: fieldPath(path), reason: reason.slice(0, MAX_REASON_LENGTH) }
}
