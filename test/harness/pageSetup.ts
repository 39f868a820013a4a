/** Runs before each file that opens pages: an uncaught page error fails its test, and a failed test leaves its files. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, expect } from 'vitest'
import { diagnostics, resetDiagnostics, saveDiagnostics, summarize } from './diagnostics.ts'
import { source } from './programs.ts'
import { failOnRunningServers } from './runningServers.ts'

const FAILURES = process.env['GONGNI_TEST_FAILURES'] ?? source('test-failures')

const asFileName = (text: string): string => text.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 60)

beforeEach(resetDiagnostics)
afterAll(failOnRunningServers)

// Pages are still open here, because `onTestFinished` runs later.
afterEach(async ({ task }) => {
  const { pageErrors } = diagnostics
  if (task.result?.state !== 'fail' && pageErrors.length === 0) return
  const folder = join(FAILURES, asFileName(task.file.name), `${asFileName(task.name)}-${task.id}`)
  rmSync(folder, { recursive: true, force: true })
  await saveDiagnostics(folder)
  console.error(`Screenshots, console and server log: ${folder}`)
  const [error] = task.result?.errors ?? []
  if (error !== undefined) error.message += `\nNotices, and the end of the console:\n${await summarize()}`
  expect(pageErrors, 'uncaught page errors').toEqual([])
})
