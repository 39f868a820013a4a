/** Gives an entry the values of its labelled fields, in place of what the rules found. */
import { isBlankValue, type LabelledField, type Tail } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { saysPending } from '../items/items.ts'
import type { Span } from '../text/clauses.ts'
import { peopleSpans } from '../phrases/people.ts'
import { namesIn } from '../values/people.ts'
import type { TimeConventions } from '../values/time.ts'
import { doubtedField } from './doubts.ts'
import type { PlacedEntry } from './placed.ts'
import { isClock, valuesOfFields } from './readFields.ts'
import { type FieldSpans, kindOf, overlap, wordsAt } from './spans.ts'
import { emptyField, type FieldValues } from './values.ts'

/** A block's text with its field lines, and the months of its heading. */
type Source = { text: string; tails: readonly Tail[]; months: readonly number[]; context: TimeConventions }

/** The people in a range who have another role than the labelled owners: 配合部门：办公室. */
function otherRoles(
  text: string,
  { start, end }: Span,
  labelled: readonly Span[],
  withLeads: boolean,
): Span[] {
  const { leads, helpers } = peopleSpans(text.slice(start, end))
  return [...(withLeads ? leads : []), ...helpers]
    .map((span) => ({ start: start + span.start, end: start + span.end }))
    .filter((span) => labelled.every((other) => !overlap(span, other)))
}

/** A goal has no key for a day, a budget or a strict bound that it lacks. */
function goalWith(goal: Goal, values: FieldValues): Goal {
  const { time, amount, strict, ...rest } = { ...goal, ...values }
  return { ...rest, ...(time && { time }), ...(amount && { amount }), ...(strict && { strict }) }
}

/** A labelled date replaces an item's day and keeps its hour; `clock` does the opposite. */
function timeOf({ time }: MonthlyItem, values: FieldValues, clock: string | undefined): string | null {
  const [ownDay, hour] = time !== null && isClock(time) ? [null, time] : [time, null]
  const day = values.time === undefined ? ownDay : values.time
  return clock ? [day, clock].filter(Boolean).join(' ') : (day ?? hour)
}

export function withValues(entry: PlacedEntry, all: readonly LabelledField[], source: Source): PlacedEntry {
  const { text } = source
  const { reading } = entry
  const kind = kindOf(reading)
  // Nothing else in the text adds to a scoped field.
  const isScoped = all.some(({ scope }) => scope)
  const clock = all.find(
    ({ name, from, to }) => kind !== 'goal' && !isScoped && name === 'due' && isClock(text.slice(from, to)),
  )
  const fields = all.filter((field) => field !== clock)
  const said = valuesOfFields(kind, text, fields, source.context)
  const labelled: FieldSpans = {}
  const values: FieldValues = {}
  for (const { name, start, from, to } of fields) {
    if (name === 'owners' || !labelled[name])
      (labelled[name] ??= []).push({ start: from, end: to, label: start })
    Object.assign(values, emptyField(kind, name), said.values)
  }
  const spans = { ...entry.spans, ...labelled }

  const tails = source.tails.filter(
    (tail) => entry.tails.includes(tail) || labelled.owners?.some((span) => overlap(span, tail)),
  )
  const leads = spans.owners ?? []
  const roles = isScoped ? [] : tails.flatMap((tail) => otherRoles(text, tail, leads, true))
  if (values.owners && !isScoped) roles.push(...otherRoles(text, entry, [...leads, ...roles], false))
  if (roles.length > 0) spans.owners = [...leads, ...roles]
  const owners = [...new Set([...(values.owners ?? reading.owners), ...namesIn(wordsAt(text, roles))])]

  const isAnswered = labelled[doubtedField(reading) ?? (kind === 'goal' ? 'target' : 'budget')]
  const doubt = said.doubt ?? (isAnswered ? null : reading.doubt)
  if ('metric' in reading)
    return { ...entry, spans, reading: { ...goalWith(reading, values), owners, doubt } }

  // 8日 leaves an item in its month, and words such as 学期末 leave it under its heading.
  const keepsMonths = !labelled.due || (values.time ?? values.part) !== null
  const isUndated = isScoped && labelled.due !== undefined && isBlankValue(wordsAt(text, labelled.due))
  const item: MonthlyItem = {
    ...reading,
    ...values,
    months: said.values.months ?? (keepsMonths ? reading.months : [...source.months]),
    time: isUndated ? null : timeOf(reading, values, clock && text.slice(clock.from, clock.to)),
    ...(values.owners && { owner: values.owners.length > 0 ? wordsAt(text, leads.slice(0, 1)) : null }),
    owners,
    pending: isScoped
      ? (values.pending ?? reading.pending)
      : reading.pending || entry.tails.some(({ start, end }) => saysPending(text.slice(start, end))),
    doubt,
  }
  return { ...entry, spans, reading: item }
}
