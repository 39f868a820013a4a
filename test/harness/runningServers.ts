/** The server processes that this worker has started and that have not ended. */
import type { ChildProcess } from 'node:child_process'

const running = new Set<ChildProcess>()

export function trackServer(child: ChildProcess): void {
  running.add(child)
  child.once('exit', () => running.delete(child))
}

/** Runs after each test file, because a server that is left would outlive the whole run. */
export function failOnRunningServers(): void {
  const left = [...running].filter((child) => child.kill('SIGKILL'))
  running.clear()
  if (left.length > 0) throw new Error(`This file left ${left.length} of its servers running.`)
}
