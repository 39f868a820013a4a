/**
 * Where the server hands updates to Yjs. What that takes cannot be told from their size: to place a letter Yjs walks
 * past all others that want the same place, so that one megabyte can take it many minutes, in which nobody else
 * would be served. So it is ended when its time is up, and the document is thrown away (RULES W18).
 */
import { createContext, Script } from 'node:vm'
import * as Y from 'yjs'
import type { PlanId } from '../../shared/plan/ids.ts'

/** Fewer bytes are not watched, which takes 0.2 ms: they hold too few structs to take long. */
const WATCHED_BYTES = 512
/**
 * What updates may take, milliseconds: more for each byte of them and of the text before, up to a most. Generous,
 * because honest work is not to be refused: 20,000 scattered edits of 20,000 blocks took 5 s.
 */
const LEAST_MS = 2_000
const BYTE_MS = 0.01
const MOST_MS = 60_000
/** A whole text may take so many times that: it is made of updates that each had their own time. */
const WHOLE_TIMES = 2
/** A thread that worked for less than this share of its time was held up by the machine, not by the updates. */
const WORKED_SHARE = 0.1
/** A plan that took too long is not tried again for so many times what it took. */
const LEFT_TIMES = 20

/** Updates were not applied in their time; `isTheirs` is false where the machine stood still meanwhile. */
export class Overdue extends Error {
  override readonly name = 'Overdue'
  readonly ms: number
  readonly isTheirs: boolean
  constructor(ms: number, isTheirs: boolean) {
    super(`applying updates took more than ${ms} ms`)
    this.ms = ms
    this.isTheirs = isTheirs
  }
}

// A script's timeout is the one way in Node to end code that never yields.
const script = new Script('work()')
const context = createContext({ work: null })

function within(ms: number, work: () => void): void {
  const before = process.threadCpuUsage()
  context['work'] = work
  try {
    script.runInContext(context, { timeout: ms, displayErrors: false })
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw cause
    const workedMs = process.threadCpuUsage(before).user / 1_000
    throw new Overdue(ms, workedMs >= ms * WORKED_SHARE)
  } finally {
    context['work'] = null
  }
}

/** Bytes that each document was given. */
const given = new WeakMap<Y.Doc, number>()

/**
 * Applies updates and does nothing else. For what comes from others Yjs also deletes formats that have become
 * idle, as an edit of its own: the document would then hold what the log does not.
 * Throws what Yjs throws, and Overdue after `times` the time for their size; the document is of no use then.
 */
export function applyAll(doc: Y.Doc, updates: readonly Uint8Array[], times = 1): void {
  const apply = (): void =>
    doc.transact((transaction) => {
      for (const update of updates) Y.applyUpdate(doc, update)
      transaction.local = true
    })
  const bytes = updates.reduce((sum, { byteLength }) => sum + byteLength, 0)
  const all = (given.get(doc) ?? 0) + bytes
  given.set(doc, all)
  if (bytes < WATCHED_BYTES) apply()
  else within(Math.ceil(Math.min(MOST_MS, LEAST_MS + all * BYTE_MS) * times), apply)
}

/** Until when plans are left that took too long: each of their members would have it tried again and again. */
const left = new Map<PlanId, number>()

/** A document with these updates. Throws when they take too long, or one lacks its predecessor: the log is broken. */
export function docOf(plan: PlanId, updates: readonly Uint8Array[]): Y.Doc {
  if (performance.now() < (left.get(plan) ?? 0))
    throw new Error(`plan ${plan} took too long to read, and is not tried again yet`)
  const doc = new Y.Doc({ gc: true })
  try {
    applyAll(doc, updates, WHOLE_TIMES)
  } catch (cause) {
    if (cause instanceof Overdue && cause.isTheirs) left.set(plan, performance.now() + cause.ms * LEFT_TIMES)
    throw cause
  }
  if (doc.store.pendingStructs !== null || doc.store.pendingDs !== null) {
    throw new Error(`plan ${plan} has updates that lack their predecessors`)
  }
  return doc
}
