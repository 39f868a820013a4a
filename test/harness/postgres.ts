/** A private PostgreSQL server on a free port and a temporary folder. */
import { execFile, execFileSync } from 'node:child_process'
import { chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { Client } from 'pg'
import { randomId } from '../../server/store/secrets.ts'
import { findProgram, hasProgram } from '../system.ts'
import { Daemon, freePort } from './daemon.ts'

export const hasPostgres = hasProgram('postgres')
export const postgresProgram = (name: string): string => join(dirname(findProgram('postgres')), name)

export type Postgres = {
  /** Stopping it is a crash: the next start recovers from the write-ahead log. */
  daemon: Daemon
  /** Returns the URL of a new, empty database. */
  createDatabase: (options?: string) => Promise<string>
  remove: () => Promise<void>
}

export async function runSql(url: string, sql: string): Promise<Record<string, unknown>[]> {
  const client = new Client(url)
  await client.connect()
  return (await client.query(sql).finally(() => client.end())).rows
}

const idOfNobody = (flag: string): number => Number(execFileSync('id', [flag, 'nobody']).toString())

/** `fsync` matters only for power loss and for benchmarks. */
export async function startPostgres({ fsync = false } = {}): Promise<Postgres> {
  const cwd = mkdtempSync(join(tmpdir(), 'gongni-postgres-'))
  const password = randomId()
  writeFileSync(join(cwd, 'password'), password)
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: idOfNobody('-u'), gid: idOfNobody('-g') } : null
  if (user !== null) for (const path of [cwd, join(cwd, 'password')]) chownSync(path, user.uid, user.gid)
  const init = '-D data -U gongni -A scram-sha-256 --pwfile password -E UTF8 --no-locale --no-sync'
  await promisify(execFile)(postgresProgram('initdb'), init.split(' '), { ...user, cwd, env: {} })
  const port = await freePort()
  const args = `-D data -h 127.0.0.1 -p ${port} --unix_socket_directories= --fsync=${fsync}`.split(' ')
  const daemon = await new Daemon([postgresProgram('postgres'), ...args], {
    ...user,
    cwd,
    ready: /ready to accept connections/,
    stopSignal: 'SIGQUIT',
  }).start()
  const urlOf = (database: string): string =>
    `postgres://gongni:${password}@127.0.0.1:${port}/${database}?sslmode=disable`
  let databases = 0
  return {
    daemon,
    async createDatabase(options = '') {
      const name = `test${(databases += 1)}`
      await runSql(urlOf('postgres'), `CREATE DATABASE ${name} ${options}`)
      return urlOf(name)
    },
    async remove() {
      await daemon.stop()
      rmSync(cwd, { recursive: true, force: true })
    },
  }
}
