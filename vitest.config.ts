import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'

// Tests expect Chinese CLI messages on any machine, and must not use a developer's .env or databases.
Object.assign(process.env, { GONGNI_LANG: 'zh', GONGNI_ENV_FILE: '', DATABASE_URL: '', REDIS_URL: '' })

const UNIT = 'test/{unit,property,contract}/**/*.test.ts'

/**
 * Unit tests that mock modules, replace globals or load the client's stateful modules need a process each.
 * The others share one, because importing the source again takes longer than running them.
 */
const ISOLATED = globSync(UNIT, { cwd: import.meta.dirname }).filter((file) =>
  /\bvi\.|\/client\/|@vitest-environment/.test(readFileSync(join(import.meta.dirname, file), 'utf8')),
)

/** Generous on purpose: a timeout ends a hung test and measures nothing. */
const timeouts = (seconds: number): { testTimeout: number; hookTimeout: number } => ({
  testTimeout: seconds * 1000,
  hookTimeout: seconds * 1000,
})

const NODE = { ...timeouts(120), expect: { poll: { timeout: 10_000 } }, setupFiles: ['test/harness/seed.ts'] }

export default defineConfig({
  test: {
    maxWorkers: 2,
    projects: [
      { test: { name: 'unit', include: [UNIT], exclude: ISOLATED, isolate: false, ...NODE } },
      { test: { name: 'isolated', include: ISOLATED, ...NODE } },
      { test: { name: 'relay', include: ['test/relay/**/*.test.ts'], ...NODE } },
      { test: { name: 'install', include: ['test/install/**/*.test.ts'], ...timeouts(600) } },
      {
        test: {
          name: 'component',
          include: ['test/component/**/*.test.ts'],
          globalSetup: ['test/component/harness/build.ts'],
          // The files of one worker share its pages.
          isolate: false,
          expect: { poll: { timeout: 60_000 } },
          ...timeouts(240),
        },
      },
      {
        test: {
          name: 'browser',
          include: ['test/browser/**/*.test.ts'],
          globalSetup: ['test/harness/sharedServer.ts'],
          // The files of one worker share its Chromium and its pool of pages.
          isolate: false,
          expect: { poll: { timeout: 60_000 } },
          ...timeouts(240),
        },
      },
    ],
  },
})
