import { globSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { traditional } from './server/build/traditional.ts'
import { SOAK_PROJECTS } from './test/runner/sets.ts'

// Tests expect Chinese CLI messages on any machine, and must not use a developer's .env or databases.
Object.assign(process.env, { GONGNI_LANG: 'zh', GONGNI_ENV_FILE: '', DATABASE_URL: '', REDIS_URL: '' })
// Nor may a first-run page find the backups on a developer's drives.
process.env['GONGNI_DRIVES'] = join(import.meta.dirname, 'test/no-drives')

/** A plugin's tests are in folders of the same names as the core's. */
const testsIn = (folders: string): string => `test/{,plugins/*/}${folders}/**/*.test.ts`

const UNIT = testsIn('{unit,property,contract}')
const RELAY = testsIn('relay')

const filesWith = (globs: string[], pattern: RegExp): string[] =>
  globSync(globs, { cwd: import.meta.dirname }).filter((file) =>
    pattern.test(readFileSync(join(import.meta.dirname, file), 'utf8')),
  )

/** The retry timers of the client's sync layer outlive a file, so its tests get a process each. SETUP fails one that this misses. */
const USES_SYNC = /stubGlobal\('(fetch|indexedDB)'|\bfreshDevice\b|\bnew Device\(/
const SYNC = filesWith([UNIT], USES_SYNC)
const RELAY_SYNC = filesWith([RELAY], USES_SYNC)
/** These need both Vite and a process each. */
const ISOLATED = [...filesWith([UNIT], /\bvi\.mock\(/), ...filesWith(SYNC, /\bvi\.hoisted\(/)]
/** These need Vite to load the client's JSX and CSS. */
const CLIENT = filesWith([UNIT], /\/client\/|\/harness\/(?:merge|revisions)\/|\bvi\.hoisted\(/)

/** Generous on purpose: a timeout ends a hung test and measures nothing. */
const timeouts = (seconds: number): { testTimeout: number; hookTimeout: number } => ({
  testTimeout: seconds * 1000,
  hookTimeout: seconds * 1000,
})

const SETUP = 'test/harness/setup.ts'
const NODE = { ...timeouts(120), expect: { poll: { timeout: 10_000 } }, setupFiles: [SETUP] }

/** Files share a process, and Node imports them itself, which is faster than Vite's module runner. */
const NATIVE = { ...NODE, isolate: false, experimental: { viteModuleRunner: false, nodeLoader: false } }

const OWN_PROCESS = { isolate: true, env: { GONGNI_TEST_OWN_PROCESS: 'true' } }

const PAGE_SETUP = 'test/harness/pageSetup.ts'

/** The files of one worker share its Chromium and its pages. They run after the Node projects, a worker to a core. */
const PAGES = {
  ...NATIVE,
  ...timeouts(240),
  expect: { poll: { timeout: 60_000 } },
  setupFiles: [PAGE_SETUP],
  maxWorkers: Math.min(availableParallelism(), 4),
  sequence: { groupOrder: 1 },
}

const ROOT_PATTERN = import.meta.dirname.replace(/\W/g, '\\$&')

/** CI and the soak each run a share of the tests, which may leave a file empty. */
const SHARE = process.env['GONGNI_TEST_SHARE']
  ? { runner: join(import.meta.dirname, 'test/runner/shareRunner.ts'), passWithNoTests: true }
  : {}

const rank = ({ project }: TestSpecification): number => (project.name === 'install' ? 0 : 1)

/** Vitest orders a group's projects by name. The install test takes minutes, and would run last with the other cores idle. */
class InstallFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b))
  }
}

export default defineConfig({
  test: {
    ...SHARE,
    sequence: { sequencer: InstallFirst },
    // One more than the cores, because tests also wait for timers and other processes.
    maxWorkers: Math.min(availableParallelism() + 1, 6),
    projects: [
      { test: { ...NATIVE, name: 'unit', include: [UNIT], exclude: [...ISOLATED, ...SYNC, ...CLIENT] } },
      {
        plugins: [traditional()],
        test: {
          ...NODE,
          name: 'client',
          include: CLIENT,
          exclude: [...ISOLATED, ...SYNC],
          isolate: false,
          setupFiles: [SETUP, 'test/harness/resetModules.ts'],
          server: { deps: { external: [new RegExp(`^${ROOT_PATTERN}/(shared|server)/`)] } },
        },
      },
      // A Vite option gives it a server of its own. A shared one keeps what `client` made external, which mocks miss.
      {
        mode: 'test',
        plugins: [traditional()],
        test: { ...NODE, ...OWN_PROCESS, name: 'isolated', include: ISOLATED },
      },
      { test: { ...NATIVE, name: 'sync', include: SYNC, exclude: ISOLATED, ...OWN_PROCESS } },
      {
        test: {
          ...NATIVE,
          name: 'simulation',
          include: ['test/simulation/**/*.test.ts'],
          // The clock and the sources of chance are replaced before any library can keep the real ones.
          setupFiles: ['test/simulation/setup.ts', SETUP],
        },
      },
      { test: { ...NATIVE, name: 'relay', include: [RELAY], exclude: RELAY_SYNC } },
      { test: { ...NATIVE, name: 'relay-sync', include: RELAY_SYNC, ...OWN_PROCESS } },
      {
        test: {
          name: 'install',
          include: ['test/install/**/*.test.ts'],
          exclude: [SOAK_PROJECTS.wine],
          ...timeouts(600),
          expect: PAGES.expect,
          setupFiles: [PAGE_SETUP],
          // These mostly keep one core busy, so they take their turns on the browser tests' workers.
          maxWorkers: PAGES.maxWorkers,
          sequence: PAGES.sequence,
        },
      },
      // Only `npm run soak` runs these.
      { test: { ...NATIVE, ...timeouts(1800), name: 'container', include: [SOAK_PROJECTS.container] } },
      { test: { ...PAGES, name: 'webkit', include: [SOAK_PROJECTS.webkit], setupFiles: [] } },
      {
        test: {
          name: 'firefox',
          include: [SOAK_PROJECTS.firefox],
          expect: { poll: { timeout: 60_000 } },
          ...timeouts(400),
        },
      },
      { test: { ...PAGES, ...timeouts(600), name: 'installed', include: [SOAK_PROJECTS.installed] } },
      { test: { name: 'wine', include: [SOAK_PROJECTS.wine], ...timeouts(900) } },
      {
        test: {
          ...PAGES,
          name: 'component',
          include: [testsIn('component')],
          globalSetup: ['test/component/harness/build.ts'],
        },
      },
      {
        test: {
          ...PAGES,
          name: 'browser',
          include: [testsIn('browser')],
          globalSetup: ['test/harness/sharedServer.ts'],
          env: { GONGNI_TEST_JOURNEY: 'true' },
        },
      },
    ],
  },
})
