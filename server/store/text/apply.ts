/**
 * Applies Yjs updates under a timeout (RULES W18). Integrating concurrent inserts at one position is quadratic,
 * so a crafted megabyte could block the event loop for minutes.
 */
import { createContext, Script } from 'node:vm'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'

/** Smaller updates cannot take long, so they skip the timeout and its 0.2 ms overhead. */
const MIN_TIMED_BYTES = 512
/** The timeout grows with the document. It is generous: 20,000 legitimate scattered edits took 5 s. */
const MIN_TIMEOUT_MS = 2_000
const MS_PER_BYTE = 0.01
const MAX_TIMEOUT_MS = 60_000
/** A full load gets longer, since each of its updates had its own timeout. */
const FULL_LOAD_FACTOR = 2
/** Below this CPU share, the machine stalled and the updates are not to blame. */
const MIN_CPU_SHARE = 0.1
/** A plan that timed out is not retried for this multiple of the timeout. */
const BACKOFF_FACTOR = 20

/** `wasBusy` is false if the time went to a stalled machine rather than to the updates. */
export class ApplyTimeoutError extends Error {
  override readonly name = 'ApplyTimeoutError'
  readonly ms: number
  readonly wasBusy: boolean
  constructor(ms: number, wasBusy: boolean) {
    super(`applying updates took more than ${ms} ms`)
    this.ms = ms
    this.wasBusy = wasBusy
  }
}

// A script's timeout is the one way in Node to end code that never yields.
const script = new Script('work()')
const context = createContext({ work: null })

function withTimeout(ms: number, work: () => void): void {
  const before = process.threadCpuUsage()
  context['work'] = work
  try {
    script.runInContext(context, { timeout: ms, displayErrors: false })
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw cause
    const workedMs = process.threadCpuUsage(before).user / 1_000
    throw new ApplyTimeoutError(ms, workedMs >= ms * MIN_CPU_SHARE)
  } finally {
    context['work'] = null
  }
}

/** Bytes applied to each document so far. */
const appliedBytes = new WeakMap<Y.Doc, number>()

/**
 * Applies updates as a local transaction: for remote ones Yjs also cleans up redundant formatting, which would
 * make the document differ from the log. If this throws, the document must be discarded.
 */
export function applyAll(doc: Y.Doc, updates: readonly Uint8Array[], timeoutFactor = 1): void {
  const apply = (): void =>
    doc.transact((transaction) => {
      for (const update of updates) Y.applyUpdate(doc, update)
      transaction.local = true
    })
  const bytes = updates.reduce((sum, { byteLength }) => sum + byteLength, 0)
  const all = (appliedBytes.get(doc) ?? 0) + bytes
  appliedBytes.set(doc, all)
  if (bytes < MIN_TIMED_BYTES) apply()
  else
    withTimeout(
      Math.ceil(Math.min(MAX_TIMEOUT_MS, MIN_TIMEOUT_MS + all * MS_PER_BYTE) * timeoutFactor),
      apply,
    )
}

/** Backoff for plans that timed out, so that reconnecting members cannot stall the server repeatedly. */
const retryAt = new Map<PlanId, number>()

/** Builds a document from a log. Throws on a timeout or a missing dependency. */
export function docOfLog(plan: PlanId, updates: readonly Uint8Array[]): Y.Doc {
  if (performance.now() < (retryAt.get(plan) ?? 0))
    throw new Error(`plan ${plan} took too long to read, and is not tried again yet`)
  const doc = new Y.Doc({ gc: true })
  try {
    applyAll(doc, updates, FULL_LOAD_FACTOR)
  } catch (cause) {
    if (cause instanceof ApplyTimeoutError && cause.wasBusy)
      retryAt.set(plan, performance.now() + cause.ms * BACKOFF_FACTOR)
    throw cause
  }
  if (hasPendingUpdates(doc)) {
    throw new Error(`plan ${plan} has updates that lack their predecessors`)
  }
  return doc
}
