/** The core without its plugins, in a copy of the working tree. */
import { execFile, execFileSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { source } from '../harness/programs.ts'
import { MAIN_JOURNEYS } from '../runner/sets.ts'

const SIDES = ['client', 'server', 'shared']

function copyTree(): string {
  const root = mkdtempSync(join(tmpdir(), 'gongni-core-'))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: source('.'),
    encoding: 'utf8',
  })
  for (const file of listed.split('\0'))
    if (file !== '' && existsSync(source(file))) cpSync(source(file), join(root, file))
  symlinkSync(source('node_modules'), join(root, 'node_modules'), 'junction')
  return root
}

/** Runs a script with Node, as if from a shell: this run's own settings would point it at the full server. */
function run(cwd: string, ...args: string[]): Promise<{ isOk: boolean; output: string }> {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(VITEST|NODE_ENV$|GONGNI_TEST_(BUNDLE|SHARE)$)/u.test(name),
    ),
  )
  // The copy is removed when the test ends.
  env['GONGNI_TEST_FAILURES'] ??= source('test-failures/core')
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env }, (error, out, errors) =>
      resolve({ isOk: error === null, output: out + errors }),
    )
  })
}

test('the linter refuses an import of shared/upgrade, from the core to a plugin, and between plugins that do not name each other', async () => {
  const root = copyTree()
  const imports = {
    'client/features/table/a.ts': '../../plugins/year/view/messages.ts',
    'client/plugins/office/b.ts': '#shared/plugins/year/progress/rows.ts',
    'server/c.ts': './plugins/robots/send.ts',
    'server/plugins/year/d.ts': '../federation/duties.ts',
    'shared/record/e.ts': '#shared/plugins/year/progress/rows.ts',
    'shared/wire/f.ts': '#shared/upgrade/step.ts',
    'server/features/g.ts': '#shared/upgrade/step.ts',
    'server/plugins/robots/allowed.ts': '../year/progress/loadProgress.ts',
  }
  for (const [file, target] of Object.entries(imports))
    writeFileSync(join(root, file), `export * from '${target}'\n`)
  const { output } = await run(root, 'node_modules/oxlint/bin/oxlint', '-f', 'unix', ...Object.keys(imports))
  const refused = output.match(/^\S+?(?=:.*no-restricted-imports)/gmu) ?? []
  expect([...new Set(refused)].sort()).toEqual(Object.keys(imports).slice(0, -1).sort())
})

test('[soak] without its plugins the core type-checks, builds and passes the main journeys', async () => {
  const root = copyTree()
  const plugins = globSync(
    [...SIDES, 'test'].map((side) => `${side}/plugins/*/`),
    { cwd: root },
  )
  expect(plugins).toContain(join('server', 'plugins', 'year'))
  for (const folder of [...plugins, 'shared/upgrade/year']) rmSync(join(root, folder), { recursive: true })
  for (const side of SIDES) {
    const list = join(root, side, 'plugins/index.ts')
    const emptied = readFileSync(list, 'utf8')
      .replaceAll(/^import .*\/index\.ts'\n/gmu, '')
      .replace(/= \[[^\]]+\]/u, '= []')
    writeFileSync(list, emptied)
  }
  writeFileSync(join(root, 'core.json'), JSON.stringify({ extends: './tsconfig.json', include: SIDES }))

  expect(await run(root, 'node_modules/typescript/bin/tsc', '-p', 'core.json')).toEqual({
    isOk: true,
    output: '',
  })
  // The runner builds the client and the server first.
  const { isOk, output } = await run(root, 'test/run.ts', ...MAIN_JOURNEYS)
  expect(isOk, output).toBe(true)
  expect(output).toMatch(/^[1-9]\d* passed, 0 failed, 0 skipped$/mu)
})
