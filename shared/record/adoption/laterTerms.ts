import { z } from 'zod'
import { isAssociation } from './bodies.ts'
import { hasOnlyShares, Rule } from './rule.ts'

const Terms = z.object({ body: z.string().optional(), rule: Rule.nullish() })

/**
 * Whether an event's body, or a meeting's details, name a rule or a kind of meeting that releases before 0.7 cannot
 * parse. A file that holds one needs a higher version, so that they ask for an upgrade and do not call it damaged.
 */
export function hasLaterTerms(terms: unknown): boolean {
  const { body, rule } = Terms.safeParse(terms).data ?? {}
  return isAssociation(body) || (rule != null && !hasOnlyShares(rule))
}
