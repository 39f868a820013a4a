import { expect, onTestFinished, test } from 'vitest'
import { serializeError } from '../../../server/lib/log/serializeError.ts'
import { MAX_WAITING_READS, workerModule } from '../../../server/lib/workers/jobs.ts'
import { WorkerPool } from '../../../server/lib/workers/pool.ts'
import { DeadlineError } from '../../../server/lib/workers/thread.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import type * as Jobs from '../../fixtures/blockingJobs.ts'

const JOBS = new URL('../../fixtures/blockingJobs.ts', import.meta.url)
const read = workerModule<typeof Jobs>(JOBS)
const relay = workerModule<typeof Jobs>(JOBS, { kind: 'relay' })

const task = (name: keyof typeof Jobs, input?: unknown) => ({
  filename: JOBS.href,
  name,
  input,
  deadlineMs: 50_000,
})
const owner = (plan: string, user: string) => ({
  plan: PlanId.parse(plan.repeat(22)),
  user: UserId.parse(user.repeat(22)),
})

function closedGate() {
  const gate = new Int32Array(new SharedArrayBuffer(8))
  const open = (): void => {
    Atomics.store(gate, 0, 1)
    Atomics.notify(gate, 0)
  }
  onTestFinished(open)
  return { gate, open }
}

test('[W18] a job that never ends, exits or throws fails alone', async () => {
  const pool = new WorkerPool(1)
  const first = await pool.run(task('whichThread'))
  const endless = pool.run({ ...task('spin'), deadlineMs: 50 })
  const next = pool.run(task('whichThread'))
  await expect(endless).rejects.toThrow(DeadlineError)
  expect(await next).not.toBe(first)
  await expect(pool.run(task('exit'))).rejects.toThrow('exited')
  await expect(pool.run(task('fail'))).rejects.toThrow('the job failed')
  expect(await pool.run(task('whichThread'))).toBeGreaterThan(0)
})

test('a plan leaves a thread that is slow, and then stays on its new one', async () => {
  const [pool, plan] = [new WorkerPool(2), {}]
  const { gate, open } = closedGate()
  const first = await pool.run(task('whichThread'), plan)
  const blocked = pool.run(task('block', gate))
  const second = await pool.run(task('whichThread'), plan)
  open()
  expect(await blocked).toBe(first)
  expect(second).not.toBe(first)
  expect(await pool.run(task('whichThread'), plan)).toBe(second)
})

test('a large task starts another thread instead of taking the one in use', async () => {
  const [pool, plan] = [new WorkerPool(2), {}]
  const first = await pool.run(task('whichThread'), plan)
  expect(await pool.run({ ...task('whichThread'), isLarge: true }, plan)).not.toBe(first)
})

test.each([
  { who: 'one plan', slow: [read, relay], others: [read, relay], as: (n: string) => owner('p', n) },
  { who: 'one user', slow: [read, relay], others: [read, relay], as: (n: string) => owner(n, 'u') },
  { who: 'reads', slow: [read], others: [relay], as: (n: string) => owner(n, n) },
])('[P7] $who cannot occupy every worker', async ({ slow, others, as }) => {
  const { gate, open } = closedGate()
  const blocked = slow.flatMap((run) => Array.from('0123456789', (n) => run('block', as(n), () => gate)))
  for (const run of others) expect(await run('whichThread', owner('q', 'v'), () => null)).toBeGreaterThan(0)
  open()
  expect(await Promise.all(blocked)).toHaveLength(gate[1] ?? 0)
})

test('[P7] a user’s waiting reads are limited', async () => {
  const loading = Promise.withResolvers<null>()
  const submit = () => read('whichThread', owner('p', 'u'), () => loading.promise)
  const admitted = Promise.allSettled(Array.from({ length: MAX_WAITING_READS + 1 }, submit))
  await expect(submit()).rejects.toMatchObject({ code: 'too-many' })
  loading.reject(new Error('abandoned'))
  await admitted
  expect(await read('whichThread', owner('p', 'u'), () => null)).toBeGreaterThan(0)
})

test('a failed job is logged with its plan and stack, but without its message', async () => {
  const logged = JSON.stringify(await read('fail', owner('p', 'u'), () => null).catch(serializeError))
  expect(logged).toMatch(/p{22}.*blockingJobs/)
  expect(logged).not.toContain('the job failed')
})
