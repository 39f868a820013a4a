/** Relays on their own PostgreSQL and Redis, behind the nginx example of docs/operate/deployment.md. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram, hasProgram } from '../system.ts'
import { Daemon, freePort } from './daemon.ts'
import { docExample } from './docExample.ts'
import { startNginx } from './nginx.ts'
import { hasPostgres, startPostgres } from './postgres.ts'
import { Person, Server } from './relayProcess.ts'

export const canRunCluster = hasPostgres && hasProgram('redis') && hasProgram('nginx')

type Options = {
  relays?: number
  environment?: Record<string, string>
  fsync?: boolean
  /** Rewrites the DATABASE_URL of the nth relay. */
  databaseUrl?: (url: string, nth: number) => string | Promise<string>
}

export type TestCluster = Awaited<ReturnType<typeof startCluster>>

/** The same session on another relay. */
export const on = (relay: Server, { cookie, me }: Person): Person => new Person(relay, cookie, me)

/** Its `url` stays its own address, although it prints the balancer's. */
class Relay extends Server {
  override async start(): Promise<this> {
    await super.start()
    this.url = `http://127.0.0.1:${this.port}`
    return this
  }
}

export async function startCluster(options: Options = {}) {
  const { relays: count = 3, fsync = false, databaseUrl = (url) => url } = options
  await using cleanup = new AsyncDisposableStack()
  const cwd = mkdtempSync(join(tmpdir(), 'gongni-cluster-'))
  cleanup.defer(() => rmSync(cwd, { recursive: true }))
  const postgres = await startPostgres({ fsync })
  cleanup.defer(postgres.remove)
  const redisPort = await freePort()
  const redis = await new Daemon(
    [findProgram('redis'), '--bind', '127.0.0.1', '--port', `${redisPort}`, '--save', ''],
    {
      cwd,
      ready: /Ready to accept connections/,
      stopSignal: 'SIGKILL',
    },
  ).start()
  cleanup.defer(() => redis.stop())

  const [port, ...ports] = await Promise.all(Array.from({ length: count + 1 }, freePort))
  const upstreams = ports.map((one) => `\nserver 127.0.0.1:${one} $1;`).join('')
  const nginx = await startNginx(
    cwd,
    docExample('operate/deployment.md', 'nginx')
      .replace(/(?:\s*server 127\S+ (.*);)+/, upstreams)
      .replace('listen 443 ssl', `listen 127.0.0.1:${port}`)
      .replaceAll(/ssl_.*/g, ''),
  )
  cleanup.defer(() => nginx.stop())

  const url = `http://127.0.0.1:${port}`
  const environment = {
    DATABASE_URL: await postgres.createDatabase(),
    REDIS_URL: `redis://127.0.0.1:${redisPort}`,
    GONGNI_URL: url,
    ...options.environment,
  }
  const relays: Server[] = await Promise.all(
    ports.map(async (own, nth) => {
      const DATABASE_URL = await databaseUrl(environment.DATABASE_URL, nth)
      return cleanup.adopt(new Relay({ ...environment, DATABASE_URL }, own), (one) => one.remove()).start()
    }),
  )
  const started = cleanup.move()
  return {
    /** The balancer's address. */
    url,
    /** The settings for commands. */
    environment,
    relays,
    /** Counts round the relays. */
    relay: (nth: number): Server => relays[nth % count] as Server,
    postgres: postgres.daemon,
    redis,
    nginx,
    remove: () => started.disposeAsync(),
  }
}
