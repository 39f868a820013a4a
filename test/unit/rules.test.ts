import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SOAK_PROJECTS } from '../runner/sets.ts'
import { shareOf } from '../runner/shares.ts'

const ROOT = join(import.meta.dirname, '../..')
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')

const rules = [...read('docs/develop/rules.md').matchAll(/^- \*\*([A-Z]\d+)\*\*.*/gmu)]
const numbers = rules.map(([, number]) => number)

// docs.test.ts checks that the files exist.
test('each rule has its own number and names the files that implement it', () => {
  expect(new Set(numbers).size).toBe(numbers.length)
  expect(rules.filter(([line]) => !/ → `.+\.tsx?`$/u.test(line)).map(([, number]) => number)).toEqual([])
})

const linesOfTests = (exclude: string[] = []): string[] =>
  globSync('test/**/*.test.{ts,tsx}', { cwd: ROOT, exclude }).flatMap((file) => read(file).split('\n'))

const citedIn = (lines: string[]): Set<string> =>
  new Set(lines.flatMap((line) => line.match(/(?<=\[)[A-Z]\d+(?=\])/gu) ?? []))

test('tests cite every rule, and no unknown one', () => {
  expect(citedIn(linesOfTests())).toEqual(new Set(numbers))
})

test('every rule keeps a test in CI', () => {
  const lines = linesOfTests(Object.values(SOAK_PROJECTS)).filter((line) => shareOf(line) === 'ci')
  expect(citedIn(lines)).toEqual(new Set(numbers))
})
