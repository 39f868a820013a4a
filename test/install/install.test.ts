import { execFileSync } from 'node:child_process'
import { globSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import mammoth from 'mammoth'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { buildDownloads } from '../../server/plugins/office/download/archives.ts'
import { Plan } from '#shared/plan/plan.ts'
import { foreignWordFile } from '../fixtures/importFiles.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectDemoToRun } from '../harness/demo.ts'
import { LinuxDesktop } from '../harness/desktop.ts'
import { docExample } from '../harness/docExample.ts'
import { source } from '../harness/programs.ts'
import { textFor } from '../harness/testServer.ts'
import { foundCommittee, Server } from '../harness/relayProcess.ts'
import { hasProgram } from '../system.ts'
import { downloadJourney } from './downloadJourney.ts'
import { httpsJourney } from './httpsJourney.ts'
import { moveJourney } from './moveJourney.ts'
import { Workspace } from './workspace.ts'

const STRICT = ['--strict', '--exactOptionalPropertyTypes', '--skipLibCheck', 'false', '--module', 'nodenext']

/** An expected error that is missing fails the check, so these show that no type is `any`. */
const TYPE_CHECKS = `
import { applyOperations, exportPlan, GongniError, type Operation, Plan, readDocument, readPlan } from 'gongni'
const plan: Plan = Plan.parse(await readPlan('text'))
const operation: Operation = { type: 'delete', entry: { block: 'b1', kind: 'goal' } }
const document = applyOperations(await readDocument('text'), [operation])
export const faults: GongniError['faults'] = []
// @ts-expect-error: a goal has only owners
plan.goals[0]?.owner
// @ts-expect-error: the words are missing
applyOperations(document, [{ type: 'budget' }])
// @ts-expect-error: only readDocument makes a document
await exportPlan({ plan, omitted: [], planCount: 1 }, 'md')
`

const workspace = new Workspace()
beforeAll(() => workspace.create())
afterAll(() => workspace.remove())

test('a checkout runs its commands without the build tools', async () => {
  await workspace.run(workspace.source, 'npm', 'ci', '--omit=dev', '--ignore-scripts=false')
  expect(await workspace.run(workspace.source, 'npm', 'run', '-s', 'gongni', '--', '--help')).toContain(
    'gongni serve',
  )
})

async function expectLibraryToWork(office: string): Promise<void> {
  writeFileSync(join(office, 'plan.docx'), await foreignWordFile())
  writeFileSync(join(office, 'example.mts'), docExample('develop/library.md', 'ts'))
  writeFileSync(join(office, 'types.mts'), TYPE_CHECKS)
  const tsc = (...args: string[]) =>
    workspace.run(office, process.execPath, source('node_modules/typescript/bin/tsc'), ...STRICT, ...args)
  // The package's own types need neither Node's nor any other package that it does not install.
  await tsc('--noEmit', '--types', '', 'types.mts')
  await tsc('--types', 'node', '--typeRoots', source('node_modules/@types'), 'example.mts')
  expect(await workspace.run(office, process.execPath, 'example.mjs')).toBe('Tom')
  const { value } = await mammoth.convertToHtml({ path: join(office, 'changed.docx') })
  expect(value).toMatch(/<strong>健康<\/strong>讲座.*<img .*任务分解表.*Tom/u)
}

const gitUrl = (): string => `git+${pathToFileURL(workspace.source).href}`

test('[soak] installed from a git URL, it is a library for a strict TypeScript program', async () => {
  const project = workspace.project('from git')
  await workspace.run(project, 'npm', 'install', '--ignore-scripts=false', gitUrl())
  await expectLibraryToWork(project)
})

describe('packed from a git URL and installed with scripts disabled', () => {
  const office = workspace.project('工会 计划')
  const bin = join(office, 'node_modules/.bin/gongni')
  const gongni = (...args: string[]) => workspace.run(office, bin, ...args)

  beforeAll(async () => {
    await workspace.run(office, 'npm', 'pack', '--ignore-scripts=false', gitUrl())
    await workspace.run(office, 'npm', 'install', '--ignore-scripts', `./gongni-${manifest.version}.tgz`)
    writeFileSync(join(office, 'plan.txt'), SCHOOL_YEAR)
  })

  test('npx gongni reads a plan, and fails with an exit code', async () => {
    const json = await workspace.run(office, 'npx', '--offline', 'gongni', 'read', 'plan.txt', '--json')
    expect(Plan.parse(JSON.parse(json)).sections).toHaveLength(7)
    await expect(gongni('unknown')).rejects.toMatchObject({ code: 2 })
  })

  test('exports a Word file', async () => {
    await gongni('export', 'plan.txt', '--to', 'docx', '-o', 'plan.docx')
    expect((await mammoth.extractRawText({ path: join(office, 'plan.docx') })).value).toContain('教工书画展')
  })

  test('a strict TypeScript program reads a Word file and changes a field', () => expectLibraryToWork(office))

  test('its files can still be imported by their paths', async () => {
    const script = `require.resolve('gongni/package.json')
      require.resolve('gongni/lib/server/main')
      import('gongni/lib/shared/plan/plan.js').then(({ Plan }) => console.log(Plan === require('gongni').Plan))`
    expect(await workspace.run(office, process.execPath, '--eval', script)).toBe('true')
  })

  test('runs the demo', async () => {
    await expectDemoToRun([bin, 'demo'], { PATH: workspace.path })
  })

  test('serves the client, stops cleanly on each signal and restores its daily backup', async () => {
    const server = new Server({ PATH: workspace.path, GONGNI_BACKUP_KEEP: '14' })
    onTestFinished(() => server.remove())
    server.command = [bin, 'serve']
    await server.start()
    const script = /\/assets\/[^"]+\.js/.exec(await (await fetch(server.url)).text())?.[0]
    expect((await fetch(`${server.url}${script}`)).headers.get('content-type')).toContain('javascript')
    expect(await (await fetch(`${server.url}/guide/`)).text()).toContain('共拟使用指南')
    const chair = await foundCommittee(server)
    // Long enough that a worker thread reads its title.
    const plan = await chair.createPlan(SCHOOL_YEAR + `\n${'关心职工生活。'.repeat(100)}`.repeat(70))
    expect(await (await chair.request('GET', '/plans')).json()).toContainEqual(
      expect.objectContaining({ id: plan, title: expect.stringContaining('计划') }),
    )

    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      if (signal !== 'SIGINT') await server.start()
      expect(await textFor(chair, plan)).toContain('教工书画展')
      expect(await server.stop(signal)).toBe(0)
      expect(globSync('*-wal', { cwd: server.data })).toEqual([])
    }
    expect(server.log).toBe('')

    writeFileSync(join(office, '.env'), 'GONGNI_DATA=restored\n')
    await gongni('restore', ...globSync(join(server.data, 'backups/*.sqlite')))
    expect(await gongni('verify-log', '--data', 'restored')).toMatch(/sound: [1-9]\d* plans/)
  })

  test('declares what its server imports, installs no client library and refers to no TypeScript file', () => {
    const code = globSync(join(office, 'node_modules/gongni/lib/{server,shared}/**/*.js'))
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n')
    const imports = code.matchAll(/(?:\bfrom |\bimport[ (])['"]((?:@[\w-]+\/)?\w[\w.-]*)['"/]/g)
    const names = [...imports].map(([, name = '']) => name)
    expect(names).toContain('hono')
    expect(names.filter((name) => !(name in manifest.dependencies))).toEqual([])
    expect(globSync('node_modules/{react,@tiptap,core-js}', { cwd: office })).toEqual([])
    expect(code.match(/.*\.ts['"`].*/g)).toBeNull()
  })

  // It is here to reuse the package's client.
  test.runIf(process.platform === 'linux' && hasProgram('chromium'))(
    'the download goes from its launcher to an adopted Word file without Node, upgrades, and moves to a new computer',
    async () => {
      const [archive = ''] = await buildDownloads({
        targets: [process.arch === 'arm64' ? 'linux-arm64' : 'linux-x64'],
        out: join(workspace.root, 'release'),
        level: 0,
        client: join(office, 'node_modules/gongni/lib/dist'),
      })
      expect(await workspace.run(dirname(archive), 'sha256sum', '--check', 'SHA256SUMS')).toContain('.tar.gz')
      const desktop = new LinuxDesktop()
      onTestFinished(() => desktop.remove())
      const unpack = (into: string): unknown => execFileSync('tar', ['-xzf', archive, '-C', into])
      await downloadJourney(desktop, unpack)
      const to = new LinuxDesktop()
      onTestFinished(() => to.remove())
      await moveJourney({ from: desktop, to, unpack })
      await httpsJourney(desktop, globSync(join(desktop.home, '*/gongni-*')).join())

      const [sample = ''] = globSync(join(desktop.home, '*/gongni-*/先看示例.sh'))
      const url = await expectDemoToRun([sample], desktop.env)
      await expect.poll(() => desktop.opened()).toContain(url)

      const read = (name: string) =>
        readFileSync(globSync(join(desktop.home, '*/gongni-*', name)).join(), 'utf8')
      expect(read('说明.txt')).toContain('双击“启动共拟”')
      expect(read('使用指南.html')).toContain('<img src="data:image/png;base64,')
      // Node, a server library, a client library, and one that the browser loads only in a worker.
      const notices = read('THIRD-PARTY-NOTICES.txt')
      for (const name of ['Node.js', 'hono', 'react', 'readable-stream'])
        expect(notices).toContain(`\n${name} `)
      expect(notices).toContain('Copyright (c) Meta Platforms')
    },
  )

  test('says what to do when it was not built', async () => {
    const path = join(office, 'node_modules/gongni/lib')
    renameSync(path, `${path}.away`)
    onTestFinished(() => renameSync(`${path}.away`, path))
    await expect(gongni('--help')).rejects.toThrow('install scripts')
  })

  test('names the Node that it needs on an old one', async () => {
    const old = workspace.project('old node')
    const name = `node-${process.platform}-${process.arch}`.replace('darwin-arm64', 'bin-darwin-arm64')
    await workspace.run(old, 'npm', 'install', `${name}@20.20.2`)
    const node = join(old, 'node_modules', name, 'bin/node')
    await expect(workspace.run(office, node, bin, '--help')).rejects.toThrow('needs Node 26 or newer')
  })
})
