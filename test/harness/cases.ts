/**
 * Seeded scenarios. `npm test` runs a few cases of each; test/soak.ts runs many, within a time budget.
 * A case depends only on its seed, which a failure reports.
 */
import { appendFileSync } from 'node:fs'
import { test } from 'vitest'

/** Set by test/soak.ts. */
const { GONGNI_SEED, GONGNI_CASES, GONGNI_SOAK_MS, GONGNI_SOAK_REPORT } = process.env

/** Fixed in `npm test`, so that failures are reproducible. */
export const FIRST_SEED = Number(GONGNI_SEED ?? 20261121)

/** A count or size: `sample` in `npm test`, `full` in `npm run soak`. */
export const sampled = (sample: number, full: number): number =>
  GONGNI_SOAK_MS === undefined ? sample : full

/** A scenario stops after this many failing seeds. */
const MAX_FAILURES = 5

export type Scenario = {
  /** The test's title. The case count is appended. */
  title: string
  /** The number of cases in `npm test`, and the maximum in a soak. */
  test: number
  soak: number
  /** Cases per call of `run`; 1 by default. */
  batch?: number
  /** The timeout of one call, in milliseconds. */
  limit?: number
  /** One case, or one batch of them. */
  run: (seed: number) => Promise<void> | void
  /** Checks what the cases add up to, unless fewer ran than in `npm test`. */
  checkTotals?: () => void
  /** Resets shared state after a failed case. */
  recover?: () => Promise<void>
}

/** One scenario's result, a line in the report that test/soak.ts reads. */
export type Tally = { title: string; cases: number; most: number; from: number; to: number; failed: string[] }

const CALL_MS = 60_000

async function within(limit: number, work: Promise<void> | void): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(`not done after ${limit / 1000} s`)), limit)
  })
  await Promise.race([work, late]).finally(() => clearTimeout(timer))
}

/** Declares a test that runs a scenario with consecutive seeds. */
export function scenario({
  title,
  test: few,
  soak,
  batch = 1,
  limit = CALL_MS,
  run,
  checkTotals,
  recover,
}: Scenario): void {
  const soakMs = GONGNI_SOAK_MS === undefined ? null : Number(GONGNI_SOAK_MS)
  const most = Number(GONGNI_CASES ?? (soakMs === null ? few : soak))
  const until = (soakMs ?? (most / batch) * limit) + limit * MAX_FAILURES

  test(
    `${title}: ${soakMs === null ? '' : 'up to '}${most} cases from seed ${FIRST_SEED}`,
    async () => {
      const end = soakMs === null ? Infinity : performance.now() + soakMs
      const failed: string[] = []
      const causes: unknown[] = []
      let [cases, seed] = [0, FIRST_SEED]
      while (cases < most && (cases === 0 || performance.now() < end) && causes.length < MAX_FAILURES) {
        try {
          await within(limit, run(seed))
        } catch (cause) {
          failed.push(`seed ${seed}: ${cause instanceof Error ? cause.message : String(cause)}`)
          causes.push(cause)
          await recover?.()
          if (soakMs === null) break
        }
        cases += batch
        seed += 1
      }
      const tally: Tally = { title, cases, most, from: FIRST_SEED, to: seed - 1, failed }
      if (GONGNI_SOAK_REPORT !== undefined) appendFileSync(GONGNI_SOAK_REPORT, `${JSON.stringify(tally)}\n`)
      if (failed.length > 0) throw new AggregateError(causes, failed.join('\n'), { cause: causes[0] })
      if (cases >= few) checkTotals?.()
    },
    until,
  )
}
