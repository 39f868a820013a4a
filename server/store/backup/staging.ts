/** Folders for unfinished copies. Each names its process, so that the next run can clear what a killed one left. */
import { hash } from 'node:crypto'
import { mkdtempDisposableSync, readdirSync, rmSync, statSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { errorCode } from '../../lib/errors.ts'

const NAME = /^\.gongni-staging-(\w{8})-(\d+)-\w{6}$/
/** A process on another computer, or in another container, cannot be asked. */
const ABANDONED_MS = DAY_MS

const ownHost = (): string => hash('sha256', hostname()).slice(0, 8)

function hasEnded(pid: number): boolean {
  try {
    return !process.kill(pid, 0)
  } catch (cause) {
    return errorCode(cause) === 'ESRCH'
  }
}

export function clearAbandoned(directory: string): void {
  try {
    for (const name of readdirSync(directory)) {
      const [, host, pid] = NAME.exec(name) ?? []
      if (host === undefined) continue
      const path = join(directory, name)
      const isOld = Date.now() - statSync(path).mtimeMs > ABANDONED_MS
      if (isOld || (host === ownHost() && hasEnded(Number(pid)))) rmSync(path, { recursive: true })
    }
  } catch {
    // Another user's leftovers must not prevent a backup.
  }
}

/** The folder that the user named, for messages. */
export const outsideStaging = (path: string): string => path.replace(/[\\/]\.gongni-staging-.*/, '')

export function stagingIn(directory: string): ReturnType<typeof mkdtempDisposableSync> {
  clearAbandoned(directory)
  return mkdtempDisposableSync(join(directory, `.gongni-staging-${ownHost()}-${process.pid}-`))
}
