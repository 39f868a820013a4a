import { expect, test } from 'vitest'
import { z } from 'zod'
import { rulesOf } from '#shared/record/decide.ts'
import { PlanEventBody } from '#shared/record/events.ts'

type Schema = z.core.JSONSchema.JSONSchema

/** Rounds, corrections and the text are never erased. The meeting's details feed its papers, and the rest are keys and names. */
const KEPT =
  /^(meeting-|round-|vote-|tally-|teller-|year-reopened|conflict-|erase|content-erased|remainder|scores-reviewed\.reviewer)|\.(row|rows\.\*\.key|into|work|goal|section)$/u

/** The paths of the strings that a person can fill with any words. */
function freeText(schema: Schema, path: string): string[] {
  const { anyOf = [], oneOf = [], properties = {}, items } = schema
  if (schema.type === 'string')
    return (schema.const ?? schema.enum ?? schema.pattern) === undefined ? [path] : []
  return [
    ...[...anyOf, ...oneOf].flatMap((one) => freeText(one, path)),
    ...Object.entries(properties).flatMap(([key, one]) => freeText(one as Schema, `${path}.${key}`)),
    ...(items === undefined ? [] : freeText(items as Schema, `${path}.*`)),
  ]
}

const kindsOf = (schema: Schema): Schema[] => (schema.oneOf ?? schema.anyOf)?.flatMap(kindsOf) ?? [schema]

const isErasable = (path: string): boolean => {
  const [kind = ''] = path.split('.')
  const erasable = rulesOf(kind)?.erasable
  if (typeof erasable !== 'object') return erasable !== undefined
  return [...(erasable.text ?? []), erasable.files].some((field) =>
    `${path}.`.startsWith(`${kind}.${field}.`),
  )
}

test('[J8] every kind of event declares its free text and its files as erasable', () => {
  const paths = kindsOf(z.toJSONSchema(PlanEventBody, { io: 'input', unrepresentable: 'any' })).flatMap(
    (schema) => freeText(schema, String((schema.properties?.['kind'] as Schema | undefined)?.const)),
  )
  expect(paths).toContain('progress-reported.content.note')
  expect(paths.filter((path) => !isErasable(path) && !KEPT.test(path))).toEqual([])
})
