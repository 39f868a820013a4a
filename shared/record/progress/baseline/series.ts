import { toSimplified } from '#shared/reading/reader/phrases/toSimplified.ts'
import type { Baseline, TrackedItem } from '../baseline.ts'

const essence = (title: string): string =>
  toSimplified(title).replace(/^(?:开展|组织|举办|举行|做好|搞好)|(?:活动|工作)$|[^\p{L}\p{N}]/gu, '')

/** An arrangement that is listed under several months, or one sentence that was read as several items. */
const seriesOf = ({ recurrence, block, title, task }: TrackedItem): string =>
  `${recurrence === null ? block : toSimplified(recurrence.text)} ${title ?? task}`

/** Proposes one row for work that the text states more than once. */
export function withMerges(baseline: Baseline): Baseline {
  const current = baseline.items.filter(({ removed, inReview }) => !removed && !inReview)
  const series = Map.groupBy(current, seriesOf)
  const named = Map.groupBy(current, ({ title, task }) => essence(title ?? task))
  return {
    ...baseline,
    items: baseline.items.map((item) => {
      const [first = item] = item.removed || item.inReview ? [] : (series.get(seriesOf(item)) ?? [])
      return first === item ? item : { ...item, into: first.key }
    }),
    measures: baseline.measures.map((measure) => {
      const [item] = measure.proposed && !measure.removed ? (named.get(essence(measure.title)) ?? []) : []
      return item === undefined ? measure : { ...measure, into: item.key }
    }),
  }
}
