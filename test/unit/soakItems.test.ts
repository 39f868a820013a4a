import { existsSync, globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { source } from '../harness/programs.ts'
import { ITEMS, soakPath } from '../runner/soakItems.ts'

const listed = ITEMS.filter(({ isRestOfCi }) => !isRestOfCi).flatMap(({ files }) =>
  files.map((name) => source(soakPath(name))),
)

test('every file of the soak exists', () => {
  expect(listed.filter((file) => !existsSync(file))).toEqual([])
})

test('each item has a name of its own', () => {
  const names = ITEMS.map(({ name }) => name)
  expect([...new Set(names)]).toEqual(names)
})

test('every test that has a larger count for the soak is in it', () => {
  const withCounts = globSync('test/**/*.test.ts', { cwd: source('.') })
    .map((file) => source(file))
    .filter((file) => /\bsampled\(|\bsoak: \d/u.test(readFileSync(file, 'utf8')))
  expect(withCounts).toContain(source('test/property/merge.test.ts'))
  expect(withCounts.filter((file) => !listed.includes(file))).toEqual([])
})
