import { z } from 'zod'
import { newId } from '../../harness/testApp.ts'

/** Supplies a field's value by its schema or name; undefined leaves it to `example`. */
export type Lookup = (schema: z.core.$ZodType, key: string) => unknown

const CANDIDATES = [
  '工会',
  1,
  true,
  2026,
  '2026-01-08',
  '2026-01',
  '0'.repeat(64),
  'https://plan.example.org',
]

/** A value that the schema accepts. Optional fields are left out unless `lookup` knows them. */
export function example(schema: z.core.$ZodType, lookup: Lookup, key = ''): unknown {
  const known = lookup(schema, key)
  if (known !== undefined && z.safeParse(schema, known).success) return known
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) return lookup(schema.unwrap(), key)
  if (schema instanceof z.ZodNullable) return lookup(schema.unwrap(), key) ?? null
  if (schema instanceof z.ZodArray) return [example(schema.element, lookup, key)]
  if (schema instanceof z.ZodUnion && schema.options[0]) return example(schema.options[0], lookup, key)
  if (schema instanceof z.ZodEnum) return schema.options[0]
  if (schema instanceof z.ZodLiteral) return [...schema.values][0]
  if (schema instanceof z.ZodObject)
    return Object.fromEntries(
      Object.entries<z.ZodType>(schema.shape).map(([name, field]) => [name, example(field, lookup, name)]),
    )
  const value = [...CANDIDATES, newId()].find((candidate) => z.safeParse(schema, candidate).success)
  if (value === undefined) throw new Error(`no example for "${key}": add one to tenant.ts`)
  return value
}
