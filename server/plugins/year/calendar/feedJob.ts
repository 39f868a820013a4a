import { type FeedOptions, writeFeed } from '#shared/plugins/year/export/feed.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import type { PossibleOwner } from '#shared/plugins/year/progress/owners.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'
import { decode, type EncodedText } from '../../../store/text/textJobs.ts'

export type FeedSource = { state: ProgressState } & (
  | { baseline: Baseline }
  | { id: PlanId; draft: EncodedText }
)

/** Worker job. A draft is dated as if it were adopted now. */
export function renderFeed({
  sources,
  roster,
  ...options
}: FeedOptions & { sources: FeedSource[]; roster: PossibleOwner[] }): string {
  const adoptedOn = options.now.toISOString().slice(0, 10)
  const plans = sources.map((source) => {
    const isDraft = 'draft' in source
    const baseline = isDraft
      ? buildBaseline({ id: source.id, frozen: frozenPlanOf(decode(source.draft)), adoptedOn })
      : source.baseline
    return { progress: rollUp(baseline, source.state, roster), isDraft }
  })
  return writeFeed(plans, options)
}
