/** Sentences that state another value than their entry has, for 检查 and the last look. */
import type { Finding } from '#shared/plan/check/check.ts'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import {
  type Contradiction,
  contradictionsOf,
} from '#shared/reading/proofreading/contradictions/contradictions.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { findingWords } from './messages.ts'

const cached = cacheByInputs<readonly Contradiction[]>()

/** The badge and the panel share one search of each published plan. */
export const contradictionsIn = (
  typed: TypedPlanState,
  members: readonly string[],
): readonly Contradiction[] => cached(typed, members, () => contradictionsOf(typed, members))

export function contradictionText({ field, value, stated }: Finding & { kind: 'contradiction' }): string {
  const words = messagesNow(findingWords)
  return words.contradiction(words.fields[field], value, stated)
}
