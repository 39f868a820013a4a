import type { Budget } from './budget.ts'

/** Shorter work is charged to nobody, milliseconds: turns and the intake share that out. */
const SLOW_MS = 2
/** How old a reading of the thread's own clock may be, milliseconds: it takes too long to read for each key. */
const READING_MS = 20

let reading = { at: -Infinity, usage: process.threadCpuUsage() }

/**
 * Does work that a person's frame has caused, and takes it from their time if it was slow (RULES W18). A machine that
 * stands still meanwhile is nobody's fault, nor is work that throws.
 */
export function charged<T>(time: Budget, work: () => T): T {
  const begin = performance.now()
  if (begin - reading.at > READING_MS) reading = { at: begin, usage: process.threadCpuUsage() }
  const result = work()
  const took = performance.now() - begin
  if (took > SLOW_MS) time.take(Math.min(took, process.threadCpuUsage(reading.usage).user / 1_000))
  return result
}
