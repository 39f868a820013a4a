/** Reads the corrections that releases up to 0.9 stored in a goal's or an item's attributes (RULES R9). */
import {
  CORRECTED_KEYS,
  type CorrectedValues,
  type Correction,
  isCorrected,
} from '#shared/plan/decisions/correction.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Amount, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { isFixAttribute } from '#shared/text/roots.ts'
import {
  type StoredAttributes,
  type CorrectedFigure,
  type CorrectedKey,
  parse,
  type StoredField,
  storedFields,
  storedFigures,
} from './stored.ts'
import { likeliest, placesOf, type Said, traceOf, tracesLeft, wasOf } from './traces.ts'

const FIELDS: Record<CorrectedKey, FieldName> = {
  deadline: 'due',
  months: 'due',
  part: 'due',
  pending: 'status',
  owners: 'owners',
  recurrence: 'frequency',
  amount: 'budget',
}

/** A block that changed its kind may have kept corrections that it cannot use. */
const fits = (key: CorrectedKey, entry: Said): boolean =>
  'metric' in entry ? key === 'deadline' || key === 'owners' : key !== 'deadline'

/** A sum without a comparator keeps the text's (约, 不超过), and one that kept a rate's figure is still a rate. */
function amountOf(stored: NonNullable<StoredField['values']['amount']>, said: Amount | null): Amount {
  const { value, valueMax = null, unit, per = said?.value === value ? said.per : undefined } = stored
  const own = said === null || said.comparator === 'range' ? '=' : said.comparator
  const comparator = valueMax === null ? (stored.comparator ?? own) : 'range'
  return { comparator, value, valueMax, unit, ...(per !== undefined && { per }) }
}

function valuesOf({ values }: StoredField, said?: Said): CorrectedValues {
  const { amount } = values
  return amount ? { amount: amountOf(amount, said?.amount ?? null) } : (values as CorrectedValues)
}

const figureValues = (figure: CorrectedFigure): CorrectedValues =>
  Object.fromEntries(
    CORRECTED_KEYS.target.flatMap((key) => Object.entries(figure).filter(([own]) => own === key)),
  )

/** A value that no goal takes has the comparator and the unit that it was said with. */
const wholeFigure = (figure: CorrectedFigure): CorrectedValues =>
  figureValues(figure.value === undefined ? figure : { ...figure.was, ...figure })

/** A block's corrections. `said` are its goals, or its item, as its words give them. */
export function readCorrections(attributes: StoredAttributes, said: readonly Said[]): Correction[] {
  const [first = {}] = said
  const figures = storedFigures(attributes)
  const places = placesOf(
    figures.map(({ figure }) => figure),
    'metric' in first ? said : [],
  )
  return [
    ...figures.map(({ attribute, figure }, at): Correction => {
      const goal = places[at] ?? -1
      const values = goal < 0 ? wholeFigure(figure) : figureValues(figure)
      return { attributes: [attribute], field: 'target', values, goal, holds: goal >= 0 }
    }),
    ...storedFields(attributes).map((one): Correction => ({
      attributes: [one.attribute],
      field: FIELDS[one.key],
      values: valuesOf(one, first),
      holds: fits(one.key, first) && tracesLeft(one, said) !== null,
    })),
  ]
}

const hasFigure = (goal: Said, figure: CorrectedFigure): boolean =>
  Object.entries(figureValues(figure)).every(([key, value]) => goal[key as keyof Said] === value)

const hasOwn = (goal: Goal): boolean => isCorrected(goal, 'target')

/** Each has the goal that it fits best, among those without a corrected figure. */
function lapsedFigures(attributes: StoredAttributes, goals: readonly Goal[]): Correction[] {
  const standing = goals.filter(hasOwn)
  const free = goals.flatMap((goal, at) => (hasOwn(goal) ? [] : at))
  return storedFigures(attributes).flatMap(({ attribute, figure }): Correction | [] => {
    const own = standing.findIndex(
      (goal) =>
        hasFigure(goal, figure) &&
        CORRECTED_KEYS.target.every((key) => goal.fixed.includes(key) === key in figure),
    )
    if (own >= 0) standing.splice(own, 1)
    if (own >= 0 || goals.some((goal) => !hasOwn(goal) && hasFigure(goal, figure))) return []
    const goal = likeliest(figure.was ?? {}, free, goals) ?? free[0] ?? -1
    return { attributes: [attribute], field: 'target', values: wholeFigure(figure), goal, holds: false }
  })
}

/** The corrections that a block's rows lack, one for each field or figure. One that the words now agree with is none. */
export function lapsedCorrections(
  attributes: StoredAttributes,
  rows: readonly (Goal | MonthlyItem)[],
): Correction[] {
  const [first] = rows
  if (first === undefined) return []
  const lapsed = storedFields(attributes).filter(
    ({ key, values }) =>
      fits(key, first) &&
      !rows.some(({ fixed }) => fixed.includes(key)) &&
      traceOf(key, first).join() !== traceOf(key, values).join(),
  )
  const fields = Array.from(
    Map.groupBy(lapsed, ({ key }) => FIELDS[key]),
    ([field, own]): Correction => ({
      attributes: own.map(({ attribute }) => attribute),
      field,
      values: Object.assign({}, ...own.map((one) => valuesOf(one))),
      holds: false,
    }),
  )
  const goals = rows.filter((row) => 'metric' in row)
  return goals.length === 0 ? fields : [...fields, ...lapsedFigures(attributes, goals)]
}

/** The attributes of the corrections that hold, each about the words as they are now. */
function standingAttributes(attributes: StoredAttributes, said: readonly Said[]): Record<string, string> {
  const standing: Record<string, string> = {}
  for (const field of storedFields(attributes)) {
    const left = tracesLeft(field, said)
    const was = left?.length ? { [field.key]: left } : undefined
    if (left !== null) standing[field.attribute] = JSON.stringify({ ...field.values, was })
  }
  const stored = storedFigures(attributes)
  const places = placesOf(
    stored.map(({ figure }) => figure),
    said,
  )
  const placed = stored.flatMap(({ attribute, figure: { was, slot, ...values } }, at) => {
    const goal = said[places[at] ?? -1]
    return goal ? { attribute, figure: { ...values, was: was && wasOf(goal, said), slot } } : []
  })
  for (const [attribute, own] of Map.groupBy(placed, (one) => one.attribute))
    standing[attribute] = JSON.stringify({ figures: own.map(({ figure }) => figure) })
  return standing
}

/** New values for the attributes that keep words which the text has lost. The block reads the same with them. */
export function reducedAttributes(
  attributes: StoredAttributes,
  said: readonly Said[],
): Record<string, string> {
  const standing = standingAttributes(attributes, said)
  const reduced = Object.keys(attributes).filter(
    (name) =>
      isFixAttribute(name) &&
      JSON.stringify(parse(attributes[name])) !== JSON.stringify(parse(standing[name])),
  )
  return Object.fromEntries(reduced.map((name) => [name, standing[name] ?? '']))
}
