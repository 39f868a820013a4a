/**
 * A stand-in for systemctl. It runs a unit's own commands as its user, in its folder and with its environment.
 * It applies none of the unit's sandboxing, and restarts nothing that has ended.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'

const STATE = '/run/stand-in'
const CADDYFILE = '/etc/caddy/Caddyfile'

const flag = { type: 'boolean' } as const
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { now: flag, value: flag, property: { type: 'string' } },
})
const [verb = '', given = ''] = positionals
const unit = given.endsWith('.service') ? given : `${given}.service`
const stateFile = (kind: string): string => join(STATE, `${unit}.${kind}`)
const read = (file: string | undefined): string =>
  file !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : ''

const text = read(
  ['/etc', '/lib'].map((top) => join(top, 'systemd/system', unit)).find((file) => existsSync(file)),
)
const settings = (key: string): string[] =>
  text.split('\n').flatMap((line) => (line.startsWith(`${key}=`) ? line.slice(key.length + 1) : []))
const setting = (key: string): string => settings(key).at(-1) ?? ''

function mainPid(): number {
  const pid = Number(read(stateFile('pid')))
  return pid > 0 && existsSync(`/proc/${pid}`) ? pid : 0
}

/** The Caddyfile as it is, but with Pebble as the only issuer of every certificate. */
function withPebble(): string {
  const config = JSON.parse(
    execFileSync('caddy', ['adapt', '--config', CADDYFILE], { encoding: 'utf8', stdio: 'pipe' }),
  )
  const issuer: unknown = JSON.parse(readFileSync(join(STATE, 'issuer.json'), 'utf8'))
  const apps = { ...config.apps, tls: { automation: { policies: [{ issuers: [issuer] }] } } }
  writeFileSync(stateFile('json'), JSON.stringify({ ...config, apps }))
  return stateFile('json')
}

/** The arguments of setpriv. */
function commandOf(key: string): string[] {
  const user = setting('User')
  const home = execFileSync('getent', ['passwd', user], { encoding: 'utf8' }).split(':')[5] ?? ''
  const capability = setting('AmbientCapabilities').replace('CAP_', '+').toLowerCase()
  return [
    `--reuid=${user}`,
    `--regid=${user}`,
    '--init-groups',
    ...(capability === '' ? [] : [`--inh-caps=${capability}`, `--ambient-caps=${capability}`]),
    ...(setting('NoNewPrivileges') === 'yes' ? ['--no-new-privs'] : []),
    'env',
    '-i',
    `HOME=${home}`,
    ...settings('Environment'),
    ...setting(key)
      .split(' ')
      .map((word) => (word === CADDYFILE ? withPebble() : word)),
  ]
}

async function start(): Promise<void> {
  if (mainPid() !== 0) return
  const [command, log] = [commandOf('ExecStart'), openSync(stateFile('log'), 'a')]
  const logged = read(stateFile('log')).length
  process.umask(setting('UMask') || '0022')
  const child = spawn('setpriv', command, {
    cwd: setting('WorkingDirectory') || '/',
    detached: true,
    stdio: ['ignore', log, log],
  })
  child.unref()
  writeFileSync(stateFile('pid'), String(child.pid))
  // Only Caddy notifies, which it does as it logs this.
  while (
    setting('Type') === 'notify' &&
    !read(stateFile('log')).includes('serving initial configuration', logged)
  ) {
    if (child.exitCode !== null) throw new Error(`${unit} failed`)
    await delay(50)
  }
}

async function stop(): Promise<void> {
  if (mainPid() !== 0) process.kill(mainPid(), 'SIGTERM')
  while (mainPid() !== 0) await delay(50)
}

function reload(): void {
  process.exitCode = spawnSync('setpriv', commandOf('ExecReload'), { cwd: '/', stdio: 'inherit' }).status ?? 1
}

function show(): void {
  const properties: Record<string, string> = {
    MainPID: String(mainPid()),
    LoadState: text === '' ? 'not-found' : 'loaded',
  }
  const { property = '' } = values
  console.log(properties[property] ?? setting(property))
}

const VERBS: Record<string, () => unknown> = {
  show,
  start,
  stop,
  restart: () => stop().then(start),
  'daemon-reload': () => undefined,
  'is-active': () => console.log(mainPid() === 0 ? 'inactive' : 'active'),
  'is-enabled': () => (process.exitCode = existsSync(stateFile('enabled')) ? 0 : 1),
  'reload-or-restart': () => (mainPid() === 0 ? start() : reload()),
  'try-reload-or-restart': () => mainPid() === 0 || reload(),
  enable() {
    writeFileSync(stateFile('enabled'), '')
    return values.now && start()
  },
  disable() {
    rmSync(stateFile('enabled'), { force: true })
    return values.now && stop()
  },
}

const action = VERBS[verb]
if (action === undefined) throw new Error(`The stand-in has no ${verb}.`)
if (text === '' && !/^(show|daemon-reload|is-\w+)$/.test(verb)) throw new Error(`Unit ${unit} not found.`)
await action()
