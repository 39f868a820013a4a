import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')
const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')

const rules = [...read('docs/develop/rules.md').matchAll(/^- \*\*([A-Z]\d+)\*\*.*/gmu)]
const numbers = rules.map(([, number]) => number)

// docs.test.ts checks that the files exist.
test('each rule has its own number and names the files that implement it', () => {
  expect(new Set(numbers).size).toBe(numbers.length)
  expect(rules.filter(([line]) => !/ → `.+\.tsx?`$/u.test(line)).map(([, number]) => number)).toEqual([])
})

test('tests cite every rule, and no unknown one', () => {
  const cited = globSync('test/**/*.test.{ts,tsx}', { cwd: ROOT }).flatMap(
    (file) => read(file).match(/(?<=\[)[A-Z]\d+(?=\])/gu) ?? [],
  )
  expect(new Set(cited)).toEqual(new Set(numbers))
})
