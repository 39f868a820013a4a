import type { UserId } from '#shared/plan/ids.ts'
import type { Baseline, DateSpan, TrackedItem } from '#shared/record/progress/baseline.ts'
import type { WorkOwner } from './owners.ts'
import type { ProgressRow } from './rows.ts'
import type { ProgressState, Report } from '#shared/record/progress/state.ts'

/** What rows are made from. */
export type RowContext = {
  baseline: Baseline
  state: ProgressState
  /** The reports on these keys, oldest first. */
  reportsOn: (keys: readonly string[]) => Report[]
  link: (name: string) => WorkOwner
  nameOf: (user: UserId) => string | undefined
}

/** A row of work as it was proposed or added, before the committee's changes. */
export type WorkSource = Pick<
  ProgressRow,
  'key' | 'kind' | 'title' | 'quote' | 'block' | 'section' | 'origin' | 'uncounted' | 'item' | 'owners'
> & { into?: string | undefined; times: readonly { key: string; span: DateSpan | null; removed: boolean }[] }

const isStanding = ({ recurrence, occurrences }: TrackedItem): boolean =>
  recurrence !== null && (recurrence.every !== 'year' || occurrences.length > 1)

/** A row for each time that an item is due. Only those count. */
function byOccurrence(source: WorkSource): WorkSource[] {
  if (source.item === null) return [{ ...source, uncounted: true }]
  return source.times.map((time) => ({
    ...source,
    key: time.key,
    kind: 'monthly',
    origin: time.removed ? 'removed' : source.origin,
    times: [time],
  }))
}

/** Items and measures in the order of the text, then added work. */
export function workSourcesOf({ baseline, state, reportsOn, link, nameOf }: RowContext): WorkSource[] {
  const isReported = (key: string): boolean => reportsOn([key]).length > 0
  const targets = new Set([...state.changes.values()].map(({ into }) => into))
  const items = baseline.items.flatMap((item): WorkSource[] => {
    const { key, block, section, removed, task, into } = item
    const times = item.occurrences.filter((one) => !(one.removed || item.inReview) || isReported(one.key))
    if (times.length === 0 && !isReported(key)) return []
    const kind = isStanding(item) ? 'standing' : 'monthly'
    const origin = removed ? 'removed' : 'scheduled'
    const owners = item.owners.map(link)
    return [
      {
        key,
        kind,
        title: item.title ?? task,
        quote: task,
        block,
        section,
        origin,
        item,
        owners,
        into,
        times,
      },
    ]
  })
  const measures = baseline.measures
    .filter(({ key, proposed, removed }) =>
      isReported(key) ? true : !removed && (proposed || state.changes.has(key) || targets.has(key)),
    )
    .map(({ key, title, quote, block, section, owners, removed, into }): WorkSource => ({
      key,
      into,
      kind: 'measure',
      title,
      quote,
      block,
      section,
      origin: removed ? 'removed' : 'added',
      item: null,
      owners: owners.map(link),
      times: [{ key, span: null, removed }],
    }))
  const byReports = [...state.reports.values()].flatMap(({ id, adds, date, author }) =>
    adds && isReported(id) ? [[id, { ...adds, author, span: { first: date, last: date } }] as const] : [],
  )
  const added = [...byReports, ...[...state.added].filter(([, { goal }]) => !goal)].map(
    ([key, { title, section, span, unplanned, author }]): WorkSource => {
      const name = nameOf(author)
      return {
        key,
        kind: 'added',
        title,
        quote: '',
        block: null,
        section,
        origin: unplanned ? 'unplanned' : 'added',
        item: null,
        owners: name === undefined ? [] : [{ name, user: author }],
        times: [{ key, span, removed: false }],
      }
    },
  )
  const sources = [...items, ...measures, ...added]
  return baseline.rowPerOccurrence && state.closed ? sources.flatMap(byOccurrence) : sources
}
