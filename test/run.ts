/**
 * `npm test`: installs missing system packages, builds the client, runs `npm run check` and every vitest project,
 * and prints `N passed, N failed, N skipped`. `--fast` runs only the unit, property and contract tests.
 * Per-file timings go to test-timings.log.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { z } from 'zod'
import { bundleServer } from './bundleServer.ts'
import { prepareSystem } from './system.ts'

const run = (command: string, args: readonly string[]): number =>
  spawnSync(command, args, { stdio: 'inherit' }).status ?? 1

const Report = z.object({
  numPassedTests: z.number(),
  numFailedTests: z.number(),
  numPendingTests: z.number(),
  testResults: z.array(
    z.object({
      status: z.string(),
      name: z.string(),
      startTime: z.number(),
      endTime: z.number(),
      assertionResults: z.array(z.unknown()),
    }),
  ),
})

const fast = process.argv.includes('--fast')
const missing = fast ? null : prepareSystem()
if (!fast && run('npx', ['vite', 'build', '--logLevel', 'warn']) !== 0) process.exit(1)

const folder = mkdtempSync(join(tmpdir(), 'gongni-test-'))
const file = join(folder, 'report.json')
await bundleServer(folder)
// Runs beside the tests, because most of it uses only one core.
const check = fast ? [0] : once(spawn('npm', ['run', '-s', 'check'], { stdio: 'inherit' }), 'exit')
const projects = [
  'unit',
  'client',
  'isolated',
  'sync',
  ...(fast ? [] : ['relay', 'relay-sync', 'install']),
  ...(missing?.browser === null ? ['component', 'browser'] : []),
]
const status = run('npx', [
  'vitest',
  'run',
  ...projects.flatMap((name) => ['--project', name]),
  ...process.argv.slice(2).filter((arg) => arg !== '--fast'),
  '--reporter=default',
  '--reporter=json',
  `--outputFile.json=${file}`,
])

const isCheckFailed = (await check)[0] !== 0

if (!existsSync(file)) process.exit(status || 1)
const report = Report.parse(JSON.parse(readFileSync(file, 'utf8')))
rmSync(folder, { recursive: true })
// A file that could not even be loaded has no tests of its own to count.
const unloaded = report.testResults.filter(
  (r) => r.status === 'failed' && r.assertionResults.length === 0,
).length
const failed = report.numFailedTests + unloaded + (isCheckFailed ? 1 : 0)
const timings = report.testResults
  .map(({ name, startTime, endTime }) => ({
    name: relative('.', name),
    seconds: (endTime - startTime) / 1000,
  }))
  .sort((a, b) => b.seconds - a.seconds)
  .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(6)} s  ${name}\n`)
writeFileSync('test-timings.log', timings.join(''))
console.log(`Slowest files (all are in test-timings.log):\n${timings.slice(0, 5).join('')}`)
for (const [name, reason] of Object.entries(missing ?? {}))
  if (reason !== null) console.log(`Skipped what needs ${name}: ${reason}`)
if (isCheckFailed) console.log('`npm run check` failed; its messages are above.')
console.log(`${report.numPassedTests} passed, ${failed} failed, ${report.numPendingTests} skipped`)
process.exit(failed > 0 || report.numPassedTests === 0 ? 1 : status)
