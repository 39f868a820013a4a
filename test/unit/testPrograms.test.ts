import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { source } from '../harness/programs.ts'
import { programsUsedBy } from '../runner/programs.ts'
import { SETS } from '../runner/sets.ts'

test('`npm test` installs only Chromium, as the README says', () => {
  const files = globSync('test/**/*.test.ts', { cwd: source('.') }).map((file) => file.replaceAll('\\', '/'))
  expect(programsUsedBy(files.filter(SETS.main).map(source))).toEqual(['chromium'])
})

test.for([
  ['test/relay/relay.test.ts', []],
  ['test/contract/store.test.ts', ['postgres']],
  ['test/relay/nginx.test.ts', ['openssl', 'nginx']],
  ['test/component/print.test.ts', ['chromium', 'pdftotext']],
] as const)('%s needs %j', ([file, programs]) => {
  expect(programsUsedBy([source(file)])).toEqual(programs)
})
