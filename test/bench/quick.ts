/** `--quick` runs a benchmark at toy size, to show that it still works. Nothing in such a run may depend on speed. */
import { setTimeout as sleep } from 'node:timers/promises'

export const isQuick = process.argv.includes('--quick')

/** The value for a real measurement, or the one for a quick run. */
export const sized = <T>(full: T, quick: T): T => (isQuick ? quick : full)

/** Whether a figure breaks its limit. Limits on time, memory and size mean nothing at toy size. */
export const breaksLimit = (isOver: boolean): boolean => isOver && !isQuick

/** Lets a process warm up or settle for `ms`. A quick run waits for `isReady` instead, however long that takes. */
export async function pause(
  ms: number,
  isReady: () => boolean | Promise<boolean> = () => true,
): Promise<void> {
  if (!isQuick) return sleep(ms)
  while (!(await isReady())) await sleep(20)
}
