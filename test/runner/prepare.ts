/** What `npm test` and `npm run soak` do before their tests. */
import { spawn, type SpawnOptions } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { source } from '../harness/programs.ts'

/** Whether the command succeeded. It prints to this terminal, as does the reason if it cannot start. */
export const succeeds = (command: string, args: string[], options: SpawnOptions = {}): Promise<boolean> =>
  new Promise((resolve) => {
    spawn(command, args, { stdio: 'inherit', ...options })
      .once('exit', (code) => resolve(code === 0))
      .once('error', (cause) => {
        console.error(`Could not start ${command}: ${cause.message}`)
        resolve(false)
      })
  })

export const buildClient = (): Promise<boolean> =>
  succeeds(process.execPath, [source('node_modules/vite/bin/vite.js'), 'build', '--logLevel', 'warn'])

const MEMORY_DISK = '/dev/shm'
/** The install test holds several copies of node_modules. */
const NEEDED_BYTES = 6 * 2 ** 30

function hasMemoryDisk(): boolean {
  if (process.platform !== 'linux' || 'TMPDIR' in process.env) return false
  const mount = readFileSync('/proc/mounts', 'utf8')
    .split('\n')
    .findLast((line) => line.includes(` ${MEMORY_DISK} `))
  if (mount === undefined || mount.includes('noexec')) return false
  const { bavail, bsize } = statfsSync(MEMORY_DISK)
  return bavail * bsize >= NEEDED_BYTES
}

/**
 * Gives this process and its children one temporary folder, which is removed on exit.
 * It is in memory where there is room, because databases and browsers wait for the disk on every commit.
 */
export function useTempFolder(): string {
  const folder = mkdtempSync(join(hasMemoryDisk() ? MEMORY_DISK : tmpdir(), 'gn-'))
  // As root, tests run PostgreSQL as another user.
  chmodSync(folder, 0o755)
  Object.assign(process.env, { TMPDIR: folder, TEMP: folder })
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}
