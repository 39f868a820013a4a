/**
 * `npm run soak -- [--minutes 60] [--item NAME]… [--seed N] [--cases N] [--plans DIR] [--wine ROOT]`: runs the scenarios of
 * harness/cases.ts until their soak count or time budget is reached. Time that an item leaves goes to the later ones.
 * To repeat one failing case: `npm run soak -- --item NAME --seed SEED --cases 1`.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { z } from 'zod'
import { nodePackage } from '../server/plugins/office/download/nodePackage.ts'
import { bundleServer } from './bundleServer.ts'
import { isolated } from './harness/hosting/namespaces.ts'
import { source } from './harness/programs.ts'
import { buildClient } from './runner/prepare.ts'
import { type Item, ITEMS, soakPath } from './runner/soakItems.ts'
import { adviceFor, ALL_PROGRAMS, installPrograms } from './system.ts'

const Tally = z.object({
  title: z.string(),
  cases: z.number(),
  most: z.number(),
  from: z.number(),
  to: z.number(),
  failed: z.array(z.string()),
})
const Results = z.object({
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      assertionResults: z.array(z.object({ title: z.string(), status: z.string() })),
    }),
  ),
})

type Outcome = { passed: number; failures: string[]; isShort: boolean; lines: string[] }

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '60' },
    item: { type: 'string', multiple: true },
    seed: { type: 'string', default: String(Math.floor(Date.now() / 1000)) },
    wine: { type: 'string', default: process.env['GONGNI_WINE_ROOT'] ?? '' },
    cases: { type: 'string' },
    plans: { type: 'string', default: process.env['GONGNI_PLANS'] ?? 'test/fixtures/readings' },
  },
})

const needsBrowser = (file: string): boolean => /(^|\/)(browser|component|installed)\//u.test(file)
const minutes = Number(values.minutes)
const chosen = ITEMS.filter(({ name }) => values.item?.includes(name) ?? true)
if (!(minutes > 0) || values.item?.some((name) => !chosen.some((item) => item.name === name))) {
  console.error('Write: npm run soak -- --minutes 60 --item NAME, where NAME is one of:')
  for (const { name, what } of ITEMS) console.error(`  ${name.padEnd(15)}${what}`)
  process.exit(2)
}
const missing = installPrograms(ALL_PROGRAMS)
if (
  chosen.some(({ files }) =>
    files.some((file) => needsBrowser(file) || /^(webkit|firefox|container)\//u.test(file)),
  )
)
  await buildClient()
const bundle = mkdtempSync(join(tmpdir(), 'gongni-bundle-'))
await bundleServer(bundle)
// An isolated item has no network, so it takes the download's Node from npm's cache.
if (chosen.some(({ isIsolated }) => isIsolated))
  await nodePackage(process.arch === 'arm64' ? 'linux-arm64' : 'linux-x64', bundle)
console.log(`seed ${values.seed}, ${minutes} minutes`)

/** Browser files are skipped, and reported, when Chromium is missing. */
const canRun = (file: string): boolean => !needsBrowser(file) || !missing.includes('chromium')

/** Runs an item's files, giving its scenarios `ms` in total. */
function runItem(
  { files, scenarios, isParallel = false, isRestOfCi = false, isIsolated = false }: Item,
  ms: number,
): Outcome {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-soak-'))
  const [tallyFile, resultFile] = [join(folder, 'tallies'), join(folder, 'results.json')]
  const args = [...(isParallel ? [] : ['--no-file-parallelism']), '--reporter=default', '--reporter=json']
  const paths = files.filter(canRun).map(soakPath)
  const vitest = source('node_modules/vitest/vitest.mjs')
  const randomCases = {
    GONGNI_SEED: values.seed,
    GONGNI_SOAK_MS: String(Math.round(ms / Math.max(1, scenarios))),
  }
  const command = [process.execPath, vitest, 'run', ...args, `--outputFile.json=${resultFile}`, ...paths]
  const [program = '', ...words] = isIsolated ? isolated(command) : command
  const { error } = spawnSync(program, words, {
    stdio: 'inherit',
    env: {
      ...process.env,
      ...(isRestOfCi ? { GONGNI_TEST_SHARE: 'soak' } : randomCases),
      GONGNI_PLANS: values.plans,
      GONGNI_SOAK_WINE: values.wine,
      GONGNI_SOAK_REPORT: tallyFile,
      ...(values.cases === undefined ? {} : { GONGNI_CASES: values.cases }),
    },
  })
  if (error !== undefined) console.error(`Could not start vitest: ${error.message}`)
  const lines = existsSync(tallyFile) ? readFileSync(tallyFile, 'utf8').trim().split('\n') : []
  const tallies = lines.map((line) => Tally.parse(JSON.parse(line)))
  const results = existsSync(resultFile)
    ? Results.parse(JSON.parse(readFileSync(resultFile, 'utf8'))).testResults
    : [{ name: files.join(', '), status: 'failed', assertionResults: [] }]
  rmSync(folder, { recursive: true })

  // A scenario counts each case. Other tests, and files that failed outside a test, count as one.
  const single = results
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ title }) => !tallies.some((tally) => title.startsWith(tally.title)))
  const failures = [
    ...paths.filter((path) => !existsSync(path)).map((path) => `there is no ${path}`),
    ...tallies.flatMap(({ failed }) => failed),
    ...single.filter(({ status }) => status === 'failed').map(({ title }) => title),
    ...results
      .filter(
        ({ status, assertionResults }) =>
          status === 'failed' && assertionResults.every((one) => one.status !== 'failed'),
      )
      .map(({ name }) => name),
  ]
  const passedSingle = single.filter(({ status }) => status === 'passed').length
  return {
    passed: tallies.reduce((sum, { cases, failed }) => sum + cases - failed.length, 0) + passedSingle,
    failures,
    isShort: tallies.some(({ cases, most }) => cases < most),
    lines: [
      ...tallies.map(
        ({ title, cases, most, from, to, failed }) =>
          `${cases} of ${most} cases, seeds ${from} to ${to}, ${failed.length} failed: ${title}`,
      ),
      ...(passedSingle > 0 ? [`${passedSingle} single tests`] : []),
      ...single.filter(({ status }) => status === 'skipped').map(({ title }) => `skipped: ${title}`),
    ],
  }
}

const end = performance.now() + minutes * 60_000
const report: string[] = []
let [passed, failed] = [0, 0]
for (const [index, one] of chosen.entries()) {
  const weights = chosen.slice(index).reduce((sum, { weight }) => sum + weight, 0)
  const outcome = runItem(one, Math.max(0, ((end - performance.now()) * one.weight) / weights))
  passed += outcome.passed
  failed += outcome.failures.length
  const verdict = outcome.isShort ? 'none failed, but time ran out' : 'ok'
  report.push(
    `${one.name} (${one.what}): ${outcome.failures.length === 0 ? verdict : `${outcome.failures.length} FAILED`}`,
    ...outcome.lines.map((line) => `   ${line}`),
    ...outcome.failures.map((line) => `   FAILED ${line}`),
  )
}
console.log(['', ...report, ...missing.map(adviceFor)].join('\n'))
rmSync(bundle, { recursive: true })
console.log(`${passed} passed, ${failed} failed`)
process.exit(failed > 0 ? 1 : 0)
