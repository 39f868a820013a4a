import { mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { dependenciesOf } from '../../../../server/plugins/hosting/program.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'

test('a copy of the package gets the versions that each package uses, and no other program’s', () => {
  const modules = join(realpathSync(tempFolder()), 'node_modules')
  const packages = {
    gongni: { dependencies: { a: '1', b: '2' } },
    'gongni/node_modules/b': {},
    a: { dependencies: { b: '1' }, optionalDependencies: { absent: '1' } },
    b: { peerDependencies: { a: '1' } },
    unrelated: {},
  }
  for (const [path, manifest] of Object.entries(packages)) {
    mkdirSync(join(modules, path), { recursive: true })
    writeFileSync(join(modules, path, 'package.json'), JSON.stringify({ version: '1.0.0', ...manifest }))
  }
  const copy = join(modules, '../copy')
  expect(Object.fromEntries(dependenciesOf(join(modules, 'gongni'), copy))).toEqual({
    [join(copy, 'node_modules/a')]: join(modules, 'a'),
    [join(copy, 'node_modules/b')]: join(modules, 'gongni/node_modules/b'),
    [join(copy, 'node_modules/a/node_modules/b')]: join(modules, 'b'),
  })
})
