import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { withoutDescriptions } from '../../../server/build/dropDescriptions.ts'
import { structureOf } from '../../../server/lib/jsonStructure.ts'
import { openApiDocument } from '#shared/wire/openApi.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { isRaw } from '#shared/wire/route.ts'
import { source } from '../../harness/programs.ts'

type Schema = {
  $ref?: string
  description?: string
  properties?: Record<string, Schema>
  items?: Schema
  anyOf?: Schema[]
}

const document: { components: { schemas: Record<string, Schema> } } = JSON.parse(
  JSON.stringify(openApiDocument('gongni')),
)
const { schemas } = document.components
const reference = (name: string): Schema => ({ $ref: `#/components/schemas/${name}` })

/** Every named schema and field that a schema reaches, with its description. */
function descriptions(schema: Schema | undefined, path: string): [string, string | undefined][] {
  const { $ref, properties = {}, items, anyOf = [] } = schema ?? {}
  const name = $ref?.split('/').at(-1)
  if (name !== undefined) return [[name, schemas[name]?.description], ...descriptions(schemas[name], name)]
  return [
    ...[items ?? [], anyOf].flat().flatMap((inner) => descriptions(inner, path)),
    ...Object.entries(properties).flatMap(([key, field]): ReturnType<typeof descriptions> => [
      [`${path}.${key}`, field.description],
      ...descriptions(field, `${path}.${key}`),
    ]),
  ]
}

test('the plan, its parts and every field of theirs have a description', () => {
  const all = new Map(descriptions(reference('Plan'), ''))
  expect([...all.keys()]).toEqual(
    expect.arrayContaining([
      'Goal.metric',
      'MonthlyItem.task',
      'Amount.per',
      'Recurrence.except',
      'Deadline',
    ]),
  )
  expect([...all].filter(([, description]) => !description)).toEqual([])
})

test('so has every field of an error', () => {
  const all = descriptions(schemas['Error'], 'Error')
  expect(all.map(([path]) => path)).toContain('Error.invalid.reason')
  expect(all.filter(([, description]) => !description)).toEqual([])
})

test('routes refer to the named schemas', () => {
  expect(schemas['typedPlan.get.response']?.properties?.['plan']).toEqual(reference('Plan'))
  expect(schemas['Plan']?.properties).toMatchObject({
    goals: { items: reference('Goal') },
    monthly: { items: reference('MonthlyItem') },
  })
})

test('each JSON body and response keeps the name of its route', () => {
  const names = Object.entries(ROUTE_TABLE).flatMap(([area, group]) =>
    Object.entries(group).flatMap(([name, route]) =>
      (['body', 'response'] as const).flatMap((part) => {
        const content = route[part]
        return content === undefined || isRaw(content) ? [] : `${area}.${name}.${part}`
      }),
    ),
  )
  expect(Object.keys(schemas)).toEqual(expect.arrayContaining(names))
})

test('the document is shallow enough for jq, which stops at 128 nested objects', () => {
  expect(structureOf(Buffer.from(JSON.stringify(document))).depth).toBeLessThan(128)
})

test('the client is built without the descriptions', () => {
  const code = "const 甲 = z.object({ a: z.int().describe('年。') })\n  .meta({ id: 'A' }).or(it.describe(b))"
  expect(withoutDescriptions(code, 'a.ts').replaceAll(/\s/gu, '')).toBe(
    'const甲=z.object({a:z.int()}).or(it.describe(b))',
  )
  const plan = withoutDescriptions(readFileSync(source('shared/plan/plan.ts'), 'utf8'), 'plan.ts')
  expect(plan).not.toMatch(/\.(describe|meta)\(/u)
})
