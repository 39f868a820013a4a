/** Some model providers refuse a tool whose schema has `oneOf` or `anyOf`, so the tools are listed without them. */
import type { StandardSchemaWithJSON } from '@modelcontextprotocol/server'
import { z } from 'zod'

type Schema = z.core.JSONSchema.JSONSchema

const isSchema = (value: unknown): value is Schema => typeof value === 'object' && !Array.isArray(value)

/** Says in words which fields belong together: "{type: delete, entry} Deletes a row’s words." */
function describeForm({ properties = {}, required = [], description = '' }: Schema): string {
  const fields = Object.entries(properties).map(([name, field]) => {
    if (isSchema(field) && field.const !== undefined) return `${name}: ${field.const}`
    return required.includes(name) ? name : `${name}?`
  })
  return `{${fields.join(', ')}} ${description}`
}

function alternativesOf({ oneOf, anyOf, ...shared }: Schema): Schema[] {
  return (oneOf ?? anyOf)?.flatMap((one) => alternativesOf({ ...shared, ...one })) ?? [shared]
}

/** One schema for alternatives of one JSON type. An object gets the fields of all, and requires those that all require. */
function flatten(schemas: readonly Schema[]): Schema {
  const all = schemas.flatMap(alternativesOf).filter(({ type }) => type !== 'null')
  const forms = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]
  const { const: _value, ...flat } = forms[0] ?? {}
  const hasForms = flat.type === 'object' && forms.length > 1
  const notes = hasForms
    ? ['One of these, with no other field:', ...forms.map(describeForm)]
    : forms.flatMap(({ description }) => description ?? [])
  if (notes.length > 0) flat.description = notes.join('\n')
  const values = forms.flatMap((one) => one.enum ?? one.const ?? [])
  if (values.length > 0) flat.enum = [...new Set(values)]
  if (flat.items) flat.items = flatten(forms.map(({ items }) => items).filter(isSchema))
  if (flat.properties) {
    const names = [...new Set(forms.flatMap(({ properties = {} }) => Object.keys(properties)))]
    const field = (name: string): Schema =>
      flatten(forms.map((one) => one.properties?.[name]).filter(isSchema))
    flat.properties = Object.fromEntries(names.map((name) => [name, field(name)]))
    flat.required &&= names.filter((name) => forms.every(({ required }) => required?.includes(name)))
  }
  return flat
}

/** Lists `input` in its flat form. Calls are still checked against `input` itself. */
export function withFlatSchema(input: z.ZodObject): StandardSchemaWithJSON {
  const listed = (): Schema => flatten([z.toJSONSchema(input, { io: 'input' })])
  return { '~standard': { ...input['~standard'], jsonSchema: { input: listed, output: listed } } }
}
