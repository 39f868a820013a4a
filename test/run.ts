/**
 * Installs the programs that the chosen files need, builds, runs a set of tests (see runner/sets.ts), and prints
 * `N passed, N failed, N skipped`. With CI set, a skipped test fails the run.
 *
 *   --fast       unit, property and contract tests, without the installation or client build
 *   --full       every test
 *   --rest       what `npm test` leaves out
 *   --ci         without the tests that are left to the soak (see runner/shares.ts)
 *   --no-build   uses the client that is in dist/
 *
 * Other arguments go to vitest. Files and projects that they name are run whichever set they are in, except with --fast.
 */
import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { createVitest, parseCLI, type Reporter, type TestModule, type TestSpecification } from 'vitest/node'
import { bundleServer } from './bundleServer.ts'
import { buildClient, useTempFolder } from './runner/prepare.ts'
import { PROJECT_PROGRAMS, programsUsedBy } from './runner/programs.ts'
import { SETS, SOAK_PROJECTS, staleNames, type TestSet } from './runner/sets.ts'
import { Usage } from './runner/usage.ts'
import { adviceFor, hasProgram, installPrograms, type ProgramName } from './system.ts'

const FLAGS = new Set(['--fast', '--full', '--rest', '--ci', '--no-build'])
const NO_TITLE = /(?!)/u
const args = process.argv.slice(2)
const { filter, options } = parseCLI(['vitest', 'run', ...args.filter((arg) => !FLAGS.has(arg))])

function chosenSet(): TestSet {
  if (args.includes('--fast')) return SETS.fast
  if (args.includes('--rest')) return SETS.rest
  return args.includes('--full') || filter.length > 0 || options.project !== undefined ? SETS.full : SETS.main
}

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

const pathOf = (file: string): string => relative('.', file).replaceAll('\\', '/')

/** Without its project's program, a file is still loaded, so that each of its tests is counted as skipped. */
function skippedIfUnable(file: TestSpecification): TestSpecification {
  const program = PROJECT_PROGRAMS[file.project.name]
  if (program === undefined || hasProgram(program)) return file
  return file.project.createSpecification(file.moduleId, { testNamePattern: NO_TITLE })
}

/** Installs what the files need, except with --fast, and returns what is still missing. */
function provideFor(files: readonly TestSpecification[]): ProgramName[] {
  const needed = new Set([
    ...files.flatMap(({ project }) => PROJECT_PROGRAMS[project.name] ?? []),
    ...programsUsedBy(files.map(({ moduleId }) => moduleId)),
  ])
  return args.includes('--fast')
    ? [...needed].filter((name) => !hasProgram(name))
    : installPrograms([...needed])
}

type Run = {
  files: TestModule[]
  missing: ProgramName[]
  /** False after an error outside any test. */
  isSound: boolean
}

async function runTests(set: TestSet, usage: Usage): Promise<Run> {
  const timer: Reporter = {
    onTestModuleQueued: ({ project, moduleId }) => usage.begin(project.name, moduleId),
    onTestModuleEnd: ({ moduleId }) => usage.end(moduleId),
  }
  const { reporter = ['default'], ...others } = options
  const vitest = await createVitest({ ...others, watch: false, reporters: [reporter, timer].flat() })
  try {
    await vitest.standalone()
    const files = (await vitest.getRelevantTestSpecifications(filter)).filter(
      ({ project, moduleId }) => !(project.name in SOAK_PROJECTS) && set(pathOf(moduleId)),
    )
    usage.begin('programs')
    const missing = provideFor(files)
    usage.end('programs')
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications(files.map(skippedIfUnable))
    return { files: testModules, missing, isSound: files.length > 0 && unhandledErrors.length === 0 }
  } finally {
    await vitest.close()
  }
}

function reportTimings(files: readonly TestModule[]): void {
  const lines = files
    .map((file) => ({ path: pathOf(file.moduleId), seconds: file.diagnostic().duration / 1000 }))
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ path, seconds }) => `${seconds.toFixed(1).padStart(6)} s  ${path}\n`)
  writeFileSync('test-timings.log', lines.join(''))
  console.log(
    `Slowest files (all are in test-timings.log):\n${lines.slice(0, process.env['CI'] ? 30 : 5).join('')}`,
  )
}

const stale = staleNames()
if (stale.length > 0) fail(`test/runner/sets.ts names files that do not exist: ${stale.join(', ')}`)

if (args.includes('--ci')) process.env['GONGNI_TEST_SHARE'] = 'ci'
const set = chosenSet()
const isFast = set === SETS.fast
const folder = useTempFolder()
const usage = new Usage()

usage.begin('builds')
const [isBuilt] = await Promise.all([
  isFast || args.includes('--no-build') || buildClient(),
  bundleServer(join(folder, 'bundle')),
])
usage.end('builds')
if (!isBuilt) fail('The client could not be built.')

const { files, missing, isSound } = await runTests(set, usage)
const count = (state: 'passed' | 'failed' | 'skipped', among = files): number =>
  among.flatMap((file) => [...file.children.allTests(state)]).length
// A file that failed to load, or in a hook, has no failed test to count.
const broken = files.filter((file) => file.state() === 'failed' && count('failed', [file]) === 0)
const [passed, skipped] = [count('passed'), count('skipped')]
const failed = count('failed') + broken.length + Number(!isSound)
const isSkipFatal = skipped > 0 && Boolean(process.env['CI'])

reportTimings(files)
console.log(`${usage.table()}\n`)
if (skipped > 0) for (const name of missing) console.log(adviceFor(name))
if (isSkipFatal) console.log('In CI, a skipped test fails the run. `--reporter=verbose` names them.')
if (set === SETS.main)
  console.log('`npm run test:full` adds the random cases, the variants and the other journeys.')
console.log(`${passed} passed, ${failed} failed, ${skipped} skipped`)
process.exit(failed > 0 || passed + skipped === 0 || isSkipFatal ? 1 : 0)
