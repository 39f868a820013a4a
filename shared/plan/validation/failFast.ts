/**
 * Zod reports every invalid item of an array or record, so a megabyte of them costs gigabytes. Its own `validate`
 * goes on after a wrong format or length, never stops in a record, and does not say what was wrong.
 */
import { z } from 'zod'
import { memoizeWeak } from '../lib/memoize.ts'

type Schema = z.core.$ZodType
type Payload = z.core.ParsePayload

/** Parses one item, and reports its issues as the container's. */
function parseItem(schema: Schema, input: unknown, key: string | number, { issues }: Payload): unknown {
  const parsed = z.safeParse(schema, input)
  if (parsed.success) return parsed.data
  for (const issue of parsed.error.issues)
    issues.push({ ...issue, input, path: [key, ...issue.path] } as z.core.$ZodRawIssue)
  return input
}

function rewriteArray({ def }: z.ZodArray): Schema {
  const checkItems = z.check<unknown[]>((payload) => {
    const { value, issues } = payload
    const [item, before] = [failFast(def.element), issues.length]
    for (let index = 0; index < value.length && issues.length === before; index++)
      value[index] = parseItem(item, value[index], index, payload)
  })
  // A length needs no look at the items, and a refinement needs them parsed.
  const { checks = [] } = def
  const lengths = checks.filter(({ _zod }) => _zod.def.check.includes('length'))
  const others = checks.filter((check) => !lengths.includes(check))
  return new z.ZodArray({ ...def, element: z.unknown(), checks: [...lengths, checkItems, ...others] })
}

function rewriteRecord({ def }: z.ZodRecord): Schema {
  const checkEntries = z.check<Record<string, unknown>>((payload) => {
    const { value: input, issues } = payload
    const item = failFast(def.valueType)
    payload.value = {}
    for (const key of Object.keys(input)) {
      if (key === '__proto__') continue
      parseItem(def.keyType, key, key, payload)
      payload.value[key] = parseItem(item, input[key], key, payload)
      if (issues.length > 0) return
    }
  })
  return z
    .custom<never>(z.util.isPlainObject, 'Invalid input: expected object')
    .check(checkEntries, ...(def.checks ?? []))
}

const rewritePart = (part: unknown): unknown =>
  part instanceof z.ZodType ? failFast(part) : Array.isArray(part) ? part.map(rewritePart) : part

const rewriteEntries = (entries: [string, unknown][]): object =>
  Object.fromEntries(entries.map(([key, part]) => [key, rewritePart(part)]))

function rewrite(schema: Schema): Schema {
  if (schema instanceof z.ZodArray)
    return schema.element instanceof z.ZodUnknown ? schema : rewriteArray(schema)
  if (schema instanceof z.ZodRecord && schema.keyType instanceof z.ZodString) return rewriteRecord(schema)
  if (schema instanceof z.ZodLazy) return failFast(schema.unwrap())
  const { def } = schema._zod
  const parts = Object.entries(def).filter(([, part]) => [part].flat()[0] instanceof z.ZodType)
  if (schema instanceof z.ZodObject) parts.push(['shape', rewriteEntries(Object.entries(schema.shape))])
  return parts.length === 0 ? schema : z.clone(schema, z.util.mergeDefs(def, rewriteEntries(parts)))
}

const rewriteOnce = memoizeWeak(rewrite)

/** The same schema, except that each array and record stops at its first invalid item. For input from outside. */
export function failFast<S extends Schema>(schema: S): z.ZodType<z.output<S>> {
  return rewriteOnce(schema) as z.ZodType<z.output<S>>
}
