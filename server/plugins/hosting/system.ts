/** The system's programs and files. */
import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { cliError } from '../../cli/command.ts'

/** One change to the server. The preview prints `says` and `writes`. Running it twice does no harm. */
export type InstallStep = { says: string; writes?: { file: string; text: string }; run: () => unknown }

/** After a plain `su`, root's own PATH lacks the sbin folders. */
const ENVIRONMENT = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  LC_ALL: 'C.UTF-8',
}

export type ProcessResult = { isOk: boolean; out: string; err: string }

export function attempt(program: string, ...args: string[]): ProcessResult {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    cwd: '/',
    env: ENVIRONMENT,
    encoding: 'utf8',
    maxBuffer: Infinity,
  })
  if (error !== undefined) return { isOk: false, out: '', err: error.message }
  return { isOk: status === 0, out: stdout.trim(), err: stderr.trim() }
}

/** Returns the program's output. Throws CliError if it fails. */
export function runProgram(program: string, ...args: string[]): string {
  const { isOk, out, err } = attempt(program, ...args)
  const line = [program, ...args].join(' ')
  if (!isOk) throw cliError(`${line} 没有成功：${err}`, `${line} failed: ${err}`)
  return out
}

export const unitProperty = (unit: string, name: string): string =>
  runProgram('systemctl', 'show', unit, `--property=${name}`, '--value')

/** The end of a service's log, or nothing if it cannot be read. */
export const journalOf = (unit: string, lines: number): string[] =>
  attempt('journalctl', `--unit=${unit}`, `--lines=${lines}`, '--output=cat', '--no-pager')
    .out.split('\n')
    .filter(Boolean)

export const readIfAny = (file: string): string | null =>
  existsSync(file) ? readFileSync(file, 'utf8') : null

type Access = { mode: number; uid?: number; gid?: number }

/** A cut leaves the old file or the new one. Without `access`, the file keeps its owner and mode. */
export function replaceFile(path: string, content: string | Buffer, access: Access = statSync(path)): void {
  const file = existsSync(path) ? realpathSync(path) : path
  const part = `${file}.gongni-part`
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(part, content, { mode: 0o600, flush: true })
  chownSync(part, access.uid ?? 0, access.gid ?? 0)
  chmodSync(part, access.mode)
  renameSync(part, file)
}

/** For showing a file or a program's output inside a message. */
export const quoted = (text: string): string => text.trimEnd().replaceAll(/^/gm, '    | ')
