/** The namespaces in which tests may install Gongni: a network with only loopback, and mounts and processes of their own. */
import { readlinkSync } from 'node:fs'
import { networkInterfaces } from 'node:os'

const OUTER_MOUNTS = 'GONGNI_TEST_OUTER_MOUNTS'

const mounts = (): string => readlinkSync('/proc/self/ns/mnt')

/**
 * The command line that runs `command` in new namespaces. That needs root on Linux; elsewhere it is `command` itself.
 * The shell stays as the first process, which collects the services that end. All of them end with it.
 */
export function isolated(command: readonly string[]): string[] {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return [...command]
  const unshare = 'unshare --net --mount --pid --fork --mount-proc --kill-child'.split(' ')
  const shell = ['sh', '-c', 'ip link set lo up && "$@"; exit $?', 'sh']
  return ['env', `${OUTER_MOUNTS}=${mounts()}`, ...unshare, ...shell, ...command]
}

export const isIsolated = (): boolean =>
  process.env[OUTER_MOUNTS] !== undefined &&
  process.env[OUTER_MOUNTS] !== mounts() &&
  Object.keys(networkInterfaces()).join() === 'lo'
