/** Finds every array and record that a route's body can hold, and builds an otherwise valid body around it. */
import { z } from 'zod'
import { isRaw, type Route } from '#shared/wire/route.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'

type Schema = z.core.$ZodType
/** Values that a handler looks for, by the name of their field. */
type Known = Record<string, unknown>

export type Position = {
  path: string
  container: z.ZodArray | z.ZodRecord
  item: Schema
  /** The whole body, with this in the container's place. */
  around: (value: unknown) => unknown
}

export const JSON_ROUTES: (Route & { body: z.ZodType })[] = Object.values(ROUTE_TABLE)
  .flatMap((group) => Object.values(group))
  .flatMap((route) => (route.body === undefined || isRaw(route.body) ? [] : { ...route, body: route.body }))

function unwrap(schema: Schema): Schema {
  if (schema instanceof z.ZodLazy) return unwrap(schema.unwrap())
  if (schema instanceof z.ZodPipe) return unwrap(schema.in instanceof z.ZodTransform ? schema.out : schema.in)
  const { def } = schema._zod
  return 'innerType' in def ? unwrap(def.innerType as Schema) : schema
}

let made = 0

/** A small valid value. Its texts and ids differ from those of every other. */
export function sampleOf(wrapped: Schema, known: Known = {}): unknown {
  const schema = unwrap(wrapped)
  if (schema instanceof z.ZodUnion) return sampleOf(schema.options[0] ?? z.never(), known)
  if (schema instanceof z.ZodObject) return sampleObject(schema, known)
  if (schema instanceof z.ZodArray) return z.validate(schema, []) ? [] : [sampleOf(schema.element, known)]
  const unique = (made++).toString(16)
  const texts = [unique, ...[22, 24, 64].map((length) => unique.padStart(length, '0')), '2026-01-08', '']
  return [...(schema._zod.values ?? []), ...texts, 1, 2026, false, {}].find((one) => z.validate(schema, one))
}

/** The required fields and `wanted`, and one more if a refinement asks for it. */
function sampleObject(schema: z.ZodObject, known: Known, wanted?: string): object {
  const build = (extra?: string): object =>
    Object.fromEntries(
      Object.entries<Schema>(schema.shape)
        .filter(([key, field]) => key === wanted || key === extra || field._zod.optin === undefined)
        .map(([key, field]) => [
          key,
          key in known && z.validate(field, known[key]) ? known[key] : sampleOf(field, known),
        ]),
    )
  return build([undefined, ...Object.keys(schema.shape)].find((extra) => z.validate(schema, build(extra))))
}

/** A recursive schema is followed once. What takes any value counts as an array. */
export function positionsIn(wrapped: Schema, known: Known = {}, isNested = false): Position[] {
  if (wrapped instanceof z.ZodLazy) return isNested ? [] : positionsIn(wrapped.unwrap(), known, true)
  const schema = unwrap(wrapped)
  const inside = (child: Schema, step: string, wrap: Position['around']): Position[] =>
    positionsIn(child, known, isNested).map((position) => ({
      ...position,
      path: step + position.path,
      around: (value) => wrap(position.around(value)),
    }))
  const here = { path: '', around: (value: unknown) => value }
  if (schema instanceof z.ZodUnknown) return [{ ...here, container: z.array(schema), item: schema }]
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((one) => positionsIn(one, known, isNested))
  if (schema instanceof z.ZodArray)
    return [
      { ...here, container: schema, item: schema.element },
      ...inside(schema.element, '[]', (one) => [one]),
    ]
  if (schema instanceof z.ZodRecord)
    return [
      { ...here, container: schema, item: schema.valueType },
      ...inside(schema.valueType, '.*', (key) => ({ key })),
    ]
  if (!(schema instanceof z.ZodObject)) return []
  const { kind } = schema.shape
  const name = kind instanceof z.ZodLiteral ? `(${[...kind.values].join()})` : ''
  return Object.entries<Schema>({ ...schema.shape, other: schema.def.catchall ?? z.never() }).flatMap(
    ([key, field]) =>
      inside(field, `${name}.${key}`, (value) => ({ ...sampleObject(schema, known, key), [key]: value })),
  )
}

/** The body with these items at the position. A record's keys have two words, as those of decisions must. */
export const bodyWith = ({ container, around }: Position, items: unknown[]): unknown =>
  around(
    container instanceof z.ZodArray ? items : Object.fromEntries(items.map((item, at) => [`k ${at}`, item])),
  )

/** Items of a wrong type, format, length or size, which zod treats differently. */
export const invalidItems = ({ item }: Position): unknown[] =>
  [{}, '', -1, 'x'.repeat(65)].filter((one) => !z.validate(item, one))
