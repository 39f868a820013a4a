import { execFile } from 'node:child_process'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { source } from '../harness/programs.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { fileOf, NAMES } from '../pictures/names.ts'

test('[soak] `npm run pictures` takes each picture, neither blank nor large', async ({ signal }) => {
  const folder = tempFolder()
  const command = [source('test/pictures/pictures.ts'), '--lang', 'en', '--out', folder]
  await promisify(execFile)(process.execPath, command, { signal })
  const files = readdirSync(folder)
  expect(new Set(files)).toEqual(new Set(NAMES.map((name) => fileOf(name, 'en'))))
  for (const file of files) {
    const { size } = statSync(join(folder, file))
    expect(size, file).toBeGreaterThan(10_000)
    expect(size, file).toBeLessThan(70_000)
  }
})
