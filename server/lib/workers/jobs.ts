/** Typed calls into the process's worker pool, and each plan's and user's share of it (docs/develop/server.md). */
import { availableParallelism } from 'node:os'
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { ApiError } from '../apiError.ts'
import { WorkerPool } from './pool.ts'

type Entry = { running: number; waiting: (() => void)[] }

/** Runs at most `limit` tasks per key at a time, in arrival order unless one is urgent. */
class KeyedSemaphore {
  private readonly limit: number
  private readonly entries = new Map<string, Entry>()

  constructor(limit: number) {
    this.limit = limit
  }

  waiting(key: string): number {
    return this.entries.get(key)?.waiting.length ?? 0
  }

  async run<T>(key: string, task: () => Promise<T>, isUrgent = false): Promise<T> {
    const entry = this.entries.get(key) ?? { running: 0, waiting: [] }
    this.entries.set(key, entry)
    if (entry.running < this.limit) entry.running += 1
    else await new Promise<void>((resolve) => entry.waiting[isUrgent ? 'unshift' : 'push'](resolve))
    try {
      return await task()
    } finally {
      const next = entry.waiting.shift()
      if (next !== undefined) next()
      else if (--entry.running === 0) this.entries.delete(key)
    }
  }
}

/** At least four: the limits below give one user three threads at most, and one plan two. */
const THREADS = Math.min(8, Math.max(4, availableParallelism()))
/** Longer than loading a plan and applying an update may take together (store/text/apply.ts). */
const DEADLINE_MS = 200_000
/** Per user. Requests that were abandoned could otherwise pile up without bound. */
export const MAX_WAITING_READS = 2_000

export const pool = new WorkerPool(THREADS)

const limits = (perUser: number, total: number) => ({
  perUser: new KeyedSemaphore(perUser),
  perPlan: new KeyedSemaphore(1),
  total: new KeyedSemaphore(total),
})

/** Reads always leave a thread for the relay. The relay's total only bounds the inputs that are held in memory. */
const LIMITS = { relay: limits(2, 4 * THREADS), read: limits(1, THREADS - 1) }

/** Whose share a job uses. `user` is the committee for a result that its members share, null for background work. */
export type JobOwner = {
  /** The committee for a job without a plan. */
  plan: PlanId | CommitteeId
  user: UserId | CommitteeId | null
  affinity?: object
  isUrgent?: boolean
  isLarge?: boolean
}

type Input<Job> = Job extends (input: infer Value) => unknown ? Value : never
type Output<Job> = Job extends (input: never) => infer Value ? Awaited<Value> : never

/**
 * Runs an exported function in a worker. `load` is called once the job is admitted, so a waiting job holds no plan
 * in memory. Never await a job in a store transaction or in another job's `load`.
 */
export type RunJob<Module> = <Name extends keyof Module & string>(
  name: Name,
  owner: JobOwner,
  load: () => Input<Module[Name]> | Promise<Input<Module[Name]>>,
) => Promise<Output<Module[Name]>>

type Options = { kind?: keyof typeof LIMITS; deadlineMs?: number }

/** Makes a module's functions available as jobs. They take and return plain data, and have no database. */
export function workerModule<Module>(
  { href: filename }: URL,
  { kind = 'read', deadlineMs = DEADLINE_MS }: Options = {},
): RunJob<Module> {
  const { perUser, perPlan, total } = LIMITS[kind]
  return (name, { plan, user, affinity, isUrgent, isLarge = false }, load) => {
    if (kind === 'read' && perUser.waiting(user ?? '') >= MAX_WAITING_READS)
      return Promise.reject(new ApiError('too-many'))
    const run = async () =>
      pool
        .run({ filename, name, input: await load(), deadlineMs, isLarge }, affinity)
        .catch((cause: unknown) => {
          throw new Error(`the job ${name} failed for plan ${plan}`, { cause })
        })
    const result = perUser.run(
      user ?? '',
      () => perPlan.run(plan, () => total.run('', run, isUrgent)),
      isUrgent,
    )
    return result as Promise<Output<Module[typeof name]>>
  }
}
