/** The server as a child process that tests can kill and restart, and its users' HTTP clients. */
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { DatabaseSync } from 'node:sqlite'
import * as Y from 'yjs'
import { PlanId } from '#shared/plan/ids.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { Text } from '#shared/writing/change/change.ts'
import { InviteMade, LoginMade, Me, PlanCreated } from '#shared/wire/api.ts'
import { freePort } from './daemon.ts'
import { diagnostics } from './diagnostics.ts'
import { testId } from './ids.ts'
import { program } from './programs.ts'
import { trackServer } from './runningServers.ts'

// Benchmarks run outside vitest, and their child processes must not reach a developer's databases either.
Object.assign(process.env, { DATABASE_URL: '', REDIS_URL: '' })

/** No daily backup: it would start a worker thread after every restart. */
const DEFAULT_SETTINGS = { GONGNI_ENV_FILE: '', GONGNI_LOG_LEVEL: 'warn', GONGNI_BACKUP_KEEP: '0' }

/** A name that only the tests' browsers resolve, to loopback. On plain http it is not a secure context. */
export const OFFICE_HOST = 'gongni.test'

export class Server {
  readonly data = mkdtempSync(join(tmpdir(), 'gongni-'))
  /** For the test's own requests. */
  url = ''
  /** For browsers: the address that it printed, which its links have too. */
  origin = ''
  /** Whether it is at OFFICE_HOST, unless its settings give an address or https, and logs each request. */
  isForJourney = process.env['GONGNI_TEST_JOURNEY'] !== undefined
  /** The token of the last start link that it printed. */
  startToken = ''
  /** Everything it printed to stderr. */
  log = ''
  /** A wrapper command, such as strace. */
  wrapper: readonly string[] = []
  /** The command line up to the flags. */
  command: readonly string[] = [process.execPath, program('server/main.ts')]
  /** Everything it printed to stdout. */
  output = ''
  private child: ChildProcess | null = null
  readonly environment: Record<string, string>
  protected port: number

  /** Port 0 picks a free port. */
  constructor(environment: Record<string, string> = {}, port = 0) {
    this.environment = environment
    this.port = port
  }

  /** Starts the server, on the same port as before if it ran before, and waits for its address. */
  async start(): Promise<this> {
    const settings = { ...DEFAULT_SETTINGS, ...(await this.journeySettings()), ...this.environment }
    const [command = '', ...args] = this.commandLine(settings)
    const child = spawn(command, args, {
      env: { ...process.env, ...settings },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    child.stderr.on('data', (bytes: Buffer) => {
      this.onLog(bytes.toString())
      if (this.environment['GONGNI_LOG_LEVEL'] === undefined && !this.isForJourney)
        process.stderr.write(bytes)
    })
    this.child = child
    trackServer(child)
    diagnostics.serverLogs.set(this.data, () => this.log)
    const lines = createInterface({ input: child.stdout })
    await new Promise<void>((resolve, reject) => {
      child.once('exit', (code) => reject(new Error(`the server ended with ${code}`)))
      lines.on('line', (line) => {
        this.output += `${line}\n`
        const url = /Gongni: (https?:\/\/\S+)/.exec(line)?.[1]
        const token = /\/start#(\S+)/.exec(line)?.[1]
        if (token !== undefined) this.startToken = token
        if (url === undefined) return
        // Behind a proxy, the printed address is the proxy's.
        if (this.port === 0) this.port = Number(new URL(url).port)
        this.origin = url
        this.url = new URL(url).hostname.endsWith('.test') ? `http://127.0.0.1:${this.port}` : url
        resolve()
      })
    })
    return this
  }

  /** The process also gets the settings as its environment. */
  protected commandLine(_settings: Record<string, string>): string[] {
    return [...this.wrapper, ...this.command, '--port', String(this.port), '--data', this.data]
  }

  private async journeySettings(): Promise<Record<string, string>> {
    if (!this.isForJourney) return {}
    this.port ||= await freePort()
    const address: Record<string, string> =
      'GONGNI_TLS_CERT' in this.environment ? {} : { GONGNI_URL: `http://${OFFICE_HOST}:${this.port}` }
    return { ...address, GONGNI_LOG_LEVEL: 'debug' }
  }

  protected onLog(text: string): void {
    this.log += text
  }

  /** Where `openStore` finds its data. */
  location(): string {
    return this.environment['DATABASE_URL'] || this.data
  }

  pid(): number {
    return this.child?.pid ?? 0
  }

  /** Ends the process with a signal and waits until it is gone; returns its exit code. */
  async stop(signal: NodeJS.Signals = 'SIGINT'): Promise<number | null> {
    const { child } = this
    if (child === null || child.exitCode !== null || child.signalCode !== null) return child?.exitCode ?? null
    const gone = new Promise<number | null>((resolve) => child.once('exit', resolve))
    this.signal(signal)
    return gone
  }

  protected signal(signal: NodeJS.Signals): void {
    this.child?.kill(signal)
  }

  async remove(): Promise<void> {
    await this.stop('SIGKILL')
    rmSync(this.data, { recursive: true, force: true })
  }

  /** A second connection to the server's database. The caller closes it. */
  database(): DatabaseSync {
    return new DatabaseSync(join(this.data, 'gongni.sqlite'))
  }
}

/** One person with a session. */
export class Person {
  readonly server: Server
  cookie: string
  me: Me

  constructor(server: Server, cookie: string, me: Me) {
    this.server = server
    this.cookie = cookie
    this.me = me
  }

  request(
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ): Promise<Response> {
    return fetch(`${this.server.url}/api${path}`, {
      method,
      headers: {
        cookie: this.cookie,
        origin: this.server.url,
        'content-type': 'application/json',
        ...headers,
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
  }

  /** A link for a group. */
  async invite(role: string, plan: PlanId | null = null): Promise<InviteMade> {
    const body = { role, days: 7, plan, maxUses: 30 }
    return InviteMade.parse(await (await this.request('POST', '/invites', body)).json())
  }

  /** Invites a new person with this role, lets them join and shares all plans with them. */
  async bring(role: string, name: string): Promise<Person> {
    const person = await this.join((await this.invite(role)).token, name)
    return role === 'member' ? person : this.shareAll(person)
  }

  /** A member sees all plans anyway, but only this keeps them open to her after a demotion. */
  async shareAll(person: Person): Promise<Person> {
    await this.request('PATCH', '/access', { users: [person.me.user.id], allPlans: true })
    return person
  }

  /** Joins by an invitation. */
  join(token: string, name: string): Promise<Person> {
    return enter(this.server, '/join', { token, name })
  }

  /** The same person with one more session. */
  async onAnotherDevice(): Promise<Person> {
    const { link } = LoginMade.parse(await (await this.request('POST', '/me/logins')).json())
    return enter(this.server, '/login', { token: new URL(link).hash.slice(1) })
  }

  /** The same person at the server that her committee has moved to. Both servers must be running. */
  async arriveAt(home: Server): Promise<Person> {
    const { link } = LoginMade.parse(await (await this.request('POST', '/committee/move/logins')).json())
    return enter(home, '/login', { token: new URL(link).hash.slice(1) })
  }

  async createPlan(source: string | Text, id: PlanId = newPlanId()): Promise<PlanId> {
    const answer = await this.request('POST', '/plans', { id, first: firstUpdate(source) })
    return PlanCreated.parse(await answer.json()).plan.id
  }
}

export async function enter(server: Server, path: string, body: unknown): Promise<Person> {
  const answer = await fetch(`${server.url}/api${path}`, {
    method: 'POST',
    headers: { origin: server.url, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
  const cookie = answer.headers.get('set-cookie')?.split(';')[0] ?? ''
  return new Person(server, cookie, Me.parse(await answer.json()))
}

/** Creates the first committee by the server's start link, and returns its chair. */
export const foundCommittee = (server: Server, chair = '周主席'): Promise<Person> =>
  enter(server, '/start', { token: server.startToken, committee: '青杨路小学工会委员会', chair })

export const newPlanId = (): PlanId =>
  PlanId.parse(Buffer.from(crypto.getRandomValues(new Uint8Array(16))).toString('base64url'))

/** A plan's first update, base64, as a client would make it. */
export function firstUpdate(source: string | Text): string {
  const { front, blocks } = typeof source === 'string' ? readSource(source, testId) : source
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
}
