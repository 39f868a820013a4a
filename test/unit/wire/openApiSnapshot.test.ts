import { expect, test } from 'vitest'
import { openApiDocument } from '#shared/wire/openApi.ts'

type Document = { paths: object; components: { schemas: object } }

/** Prose may change freely. A field that is itself called `summary` has a schema for its value, and stays. */
const withoutProse = (key: string, value: unknown) =>
  ['description', 'summary'].includes(key) && typeof value === 'string' ? undefined : value

test('the API changes only together with its snapshot, which has a line for each path and schema', async () => {
  const { paths, components }: Document = JSON.parse(JSON.stringify(openApiDocument('gongni'), withoutProse))
  const lines = [...Object.entries(paths), ...Object.entries(components.schemas)].map(
    ([name, shape]) => `${name} ${JSON.stringify(shape)}\n`,
  )
  await expect(lines.toSorted().join('')).toMatchFileSnapshot('../../fixtures/openApi.txt')
})
