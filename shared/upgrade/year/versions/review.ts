import type { BlockId } from '#shared/plan/ids.ts'
import type { BaselineLine } from '#shared/plugins/year/progress/baseline/lines.ts'
import { reviewRange } from '#shared/reading/reader/lines.ts'

/** The blocks that review past work before the plan starts. */
export function reviewedIn(lines: readonly BaselineLine[]): BlockId[] {
  const range = reviewRange(
    lines.map(({ type, text, section }) => ({
      text: type === 'row' ? '' : text,
      level: type === 'heading' ? (section?.level ?? 0) : undefined,
    })),
  )
  return (range ? lines.slice(range.from, range.to) : []).flatMap((line) => [
    line.block,
    ...(line.type === 'row' ? line.cells.flatMap(({ id }) => id ?? []) : []),
  ])
}
