import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, test } from 'vitest'
import { source } from '../harness/programs.ts'
import { programsUsedBy } from '../runner/programs.ts'
import { SETS } from '../runner/sets.ts'

const files = globSync('test/**/*.test.ts', { cwd: source('.') }).map((file) => file.replaceAll('\\', '/'))

test('`npm test` installs only Chromium, as the README says', () => {
  expect(programsUsedBy(files.filter(SETS.main).map(source))).toEqual(['chromium'])
})

test('`npm test` has a unit test of each part that runs in the test’s process', () => {
  const parts = Map.groupBy(
    files.filter((file) => file.startsWith('test/unit/')),
    (file) => dirname(file),
  )
  const untested = [...parts].filter(([, tests]) => !tests.some(SETS.main)).map(([part]) => part)
  // The test of audiences walks every route as every role, so only `test:full` runs it.
  expect(untested.toSorted()).toEqual(['test/unit/audiences', 'test/unit/cli', 'test/unit/workers'])
})

test.for([
  ['test/relay/relay.test.ts', []],
  ['test/contract/store.test.ts', ['postgres']],
  ['test/relay/nginx.test.ts', ['openssl', 'nginx']],
  ['test/component/print.test.ts', ['chromium', 'pdftotext']],
] as const)('%s needs %j', ([file, programs]) => {
  expect(programsUsedBy([source(file)])).toEqual(programs)
})
