import { z } from 'zod'
import {
  correctFigure,
  Fields,
  FIGURE_FIELDS,
  type FigureField,
  type FigureFields,
  type FigureFix,
  lapsedFigures,
  MAX_FIGURES,
  standingFigures,
  StoredFigure,
  withoutFigure,
  withSlots,
} from './figureFix.ts'
import { Amount, Deadline, Every, type Goal, Month, type MonthlyItem, Part } from '../plan.ts'

/** The words that were corrected, as far as they were read: none for a thing that the text did not say. */
const Trace = z.array(z.string().max(60)).max(20)

/**
 * What each correction is about (RULES R9); each goal's figure keeps that itself (figureFix.ts). A correction without it,
 * or of something that the text never said, does not lapse.
 */
const Was = z
  .object({
    deadline: Trace,
    owners: Trace,
    months: Trace,
    part: Trace,
    pending: Trace,
    recurrence: Trace,
    amount: Trace,
  })
  .partial()

/** Corrections as JSON; a block has them in its attributes (fixAttributes.ts). */
const Stored = z
  .object({
    figures: z.array(StoredFigure).max(MAX_FIGURES),
    deadline: Deadline.nullable(),
    owners: z.array(z.string().max(60)).max(20),
    months: z.array(Month).max(12),
    part: Part.nullable(),
    pending: z.boolean(),
    recurrence: z.object({ every: Every, text: z.string().max(60) }).nullable(),
    /** With `valueMax` a range. Corrections up to schema 4 have no bound: they keep the text's. */
    amount: z
      .object({
        comparator: Amount.shape.comparator.exclude(['range']).optional(),
        value: z.number(),
        valueMax: z.number().optional(),
        unit: z.string().max(20),
        per: z.string().max(100).optional(),
      })
      .nullable(),
    was: Was,
  })
  .partial()
type Stored = z.infer<typeof Stored>
/** A member's corrections over a reading: only the corrected fields. */
export type Fix = Omit<Stored, 'figures'> & { figures?: FigureFix[] }
type WholeFields = Omit<Fix, 'was' | 'figures'>
export type WholeField = keyof WholeFields
/** What is corrected of one goal or item: the figure's fields are that goal's. */
export type FixFields = FigureFields & WholeFields
export type FixField = keyof FixFields

/** A sum of money as a correction says it: with its rate, and its bound or the end of its range. */
export const sumFix = ({ comparator, valueMax, ...sum }: Amount): NonNullable<FixFields['amount']> =>
  comparator === 'range' ? { ...sum, ...(valueMax === null ? {} : { valueMax }) } : { comparator, ...sum }

/** Of a goal besides its figure: they hold for all goals of a block. */
export const GOAL_FIELDS = ['deadline', 'owners'] as const satisfies WholeField[]
export const ITEM_FIELDS = [
  'months',
  'part',
  'pending',
  'owners',
  'recurrence',
  'amount',
] as const satisfies WholeField[]
export const WHOLE_FIELDS: readonly WholeField[] = ['deadline', ...ITEM_FIELDS]

/** What a text says by itself, as far as it can be corrected. */
export type Said = Partial<
  Pick<Goal, 'metric' | FigureField | 'deadline' | 'owners'> &
    Pick<MonthlyItem, 'months' | 'part' | 'pending' | 'recurrence' | 'amount'>
>

/** What a text says of one thing, in a form that can be compared; nothing where it says nothing. */
export function traceOf(field: WholeField, said: Said | WholeFields): string[] {
  switch (field) {
    case 'deadline':
      return said.deadline == null ? [] : [`${said.deadline.month ?? ''} ${said.deadline.part ?? ''}`]
    case 'owners':
      return (said.owners ?? []).map((name) => name.slice(0, 60)).slice(0, 20)
    case 'months':
      return (said.months ?? []).map(String)
    case 'part':
      return said.part == null ? [] : [said.part]
    case 'pending':
      return said.pending === true ? ['yes'] : []
    case 'recurrence':
      return said.recurrence == null ? [] : [said.recurrence.every]
    case 'amount':
      return said.amount == null ? [] : [`${said.amount.value}`]
  }
}

/** What the text still says of the words that a correction is about. */
function tracesLeft(fix: Fix, field: WholeField, said: readonly Said[]): string[] {
  const traces = fix.was?.[field] ?? []
  // Released readers took labelled names that only a space or "and" separates for one.
  const was = field === 'owners' ? traces.flatMap((one) => [one, ...one.split(/ (?:and|&) |[ /]/u)]) : traces
  return [...new Set(was)].filter((word) => said.some((one) => traceOf(field, one).includes(word)))
}

/** Whether a correction still is about something that the text says: what it corrected, or a part of it, is read. */
export const stillApplies = (fix: Fix, field: WholeField, said: readonly Said[]): boolean =>
  (fix.was?.[field] ?? []).length === 0 || tracesLeft(fix, field, said).length > 0

/** Of these fields those that a member corrected. */
export const corrected = <F extends string>(fix: { [K in F]?: unknown }, fields: readonly F[]): F[] =>
  fields.filter((field) => fix[field] !== undefined)

const wholeOf = (fields: readonly FixField[]): WholeField[] =>
  WHOLE_FIELDS.filter((field) => fields.includes(field))
const figureOf = (fields: readonly FixField[]): FigureField[] =>
  FIGURE_FIELDS.filter((field) => fields.includes(field))

/** Corrections without what says nothing: no figures, and what nothing left is about. */
function settled({ was = {}, figures = [], ...fields }: Fix): Fix {
  const about = new Set<string>(corrected(fields, WHOLE_FIELDS))
  const kept = Object.entries(was).filter(([field, words]) => about.has(field) && words.length > 0)
  return {
    ...(figures.length === 0 ? {} : { figures }),
    ...fields,
    ...(kept.length === 0 ? {} : { was: Object.fromEntries(kept) }),
  }
}

/** The corrections without these fields; those of a figure are the figure's of the goal `at` among all that the text says. */
export function withoutFields(
  fix: Fix,
  fields: readonly FixField[],
  said: readonly Said[] = [],
  at = 0,
): Fix {
  const left = { ...fix }
  for (const field of wholeOf(fields)) delete left[field]
  const figure = figureOf(fields)
  if (figure.length > 0 && left.figures !== undefined)
    left.figures = withoutFigure(left.figures, figure, said, at)
  return settled(left)
}

/**
 * The corrections with these fields corrected, where the text by itself says `said`: all goals of a block, of
 * which the one `at` is meant, or its item. What was corrected there before and is about words that are gone by
 * now goes, lest it come back with the new correction.
 */
export function correct(now: Fix, fields: FixFields, said: readonly Said[], at = 0): Fix {
  const whole = corrected(fields, WHOLE_FIELDS)
  const figure = corrected(fields, FIGURE_FIELDS)
  const { was, figures = [], ...kept } = withoutFields(now, whole)
  const traces = whole.map((field) => [field, traceOf(field, said[at] ?? {})])
  return settled({
    ...kept,
    ...Object.fromEntries(whole.map((field) => [field, fields[field]])),
    figures:
      figure.length === 0
        ? figures
        : correctFigure(figures, Object.fromEntries(figure.map((field) => [field, fields[field]])), said, at),
    was: { ...was, ...Object.fromEntries(traces) },
  })
}

/** The corrections without these, whose words are gone; `said` is all that the text says by itself. */
export function withoutLapsed(fix: Fix, lapsed: FixFields, said: readonly Said[]): Fix {
  const { figures = [], ...left } = withoutFields(fix, corrected(lapsed, WHOLE_FIELDS))
  const figure = lapsedFigures(figures, said).find((one) => isSameFigure(one.fields, lapsed))
  return settled({ ...left, figures: figures.filter((_, index) => index !== figure?.index) })
}

/** The corrections that hold, without a trace of words that the text has lost. They read as `fix` does. */
export function standingFix(fix: Fix, said: readonly Said[]): Fix {
  const lapsed = WHOLE_FIELDS.filter((field) => !stillApplies(fix, field, said))
  const { was = {}, figures = [], ...fields } = withoutFields(fix, lapsed)
  const traces = corrected(was, WHOLE_FIELDS).map((field) => [field, tracesLeft(fix, field, said)])
  return settled({ ...fields, figures: standingFigures(figures, said), was: Object.fromEntries(traces) })
}

/** Whether two corrections say the same of a figure. */
export const isSameFigure = (one: FigureFields, other: FigureFields): boolean =>
  FIGURE_FIELDS.every((field) => one[field] === other[field])

/** Corrections of different things as one. */
export function together(fixes: readonly Fix[]): Fix {
  return settled({
    ...Object.assign({}, ...fixes),
    figures: fixes.flatMap(({ figures = [] }) => figures).slice(0, MAX_FIGURES),
    was: Object.assign({}, ...fixes.map(({ was }) => was)),
  })
}

const Schema1Fix = z
  .object({ ...Fields, was: z.object({ figure: z.array(z.string().max(60)).max(20) }).partial() })
  .partial()

/** Reads the single figure that a schema 1 correction stored inline; null if it is invalid. */
function schema1Figures(json: unknown): StoredFigure[] | null {
  const before = Schema1Fix.safeParse(json)
  if (!before.success) return null
  const { was, ...fields } = before.data
  if (FIGURE_FIELDS.every((field) => fields[field] === undefined)) return []
  const [trace] = was?.figure ?? []
  if (trace === undefined) return [fields]
  if (trace === 'all') return [{ ...fields, was: { comparator: 'all' } }]
  const [value, valueMax] = trace.split('-').map(Number)
  if (!Number.isFinite(value)) return [fields]
  return [{ ...fields, was: { value, ...(valueMax === undefined ? {} : { valueMax }) } }]
}

/** Corrections from JSON, of this schema or of one before; what is not readable corrects nothing. */
export function parseFix(json: string | null | undefined): Fix {
  if (!json) return {}
  try {
    const stored: unknown = JSON.parse(json)
    const fix = Stored.safeParse(stored)
    const before = schema1Figures(stored)
    if (!fix.success || before === null) return {}
    return settled({ ...fix.data, figures: withSlots([...(fix.data.figures ?? []), ...before]) })
  } catch {
    return {}
  }
}

/** Corrections as JSON; null when nothing is corrected. */
export const printFix = (fix: Fix): string | null =>
  Object.keys(fix).length === 0 ? null : JSON.stringify(fix)
