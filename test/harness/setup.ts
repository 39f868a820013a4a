/** Runs before each test file of the Node projects. */
import { flushCompileCache } from 'node:module'
import { configureGlobal } from 'fast-check'
import { afterAll, vi } from 'vitest'
import { FIRST_SEED } from './cases.ts'
import { guardStubs } from './guardStubs.ts'
import { failOnRunningServers } from './runningServers.ts'

// `npm test` draws the same cases every time; `npm run soak` passes a new seed.
configureGlobal({ seed: FIRST_SEED })

if (process.env['GONGNI_TEST_OWN_PROCESS'] !== 'true') guardStubs()

afterAll(failOnRunningServers)

// A listener replaces these with Hono's lighter classes.
const { Request, Response } = globalThis

// The next file runs in the same process.
afterAll(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  Object.assign(globalThis, { Request, Response })
  // Lets worker threads and other processes skip compiling what this file imported.
  flushCompileCache()
})
