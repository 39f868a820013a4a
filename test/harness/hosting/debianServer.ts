/**
 * A new Debian server with Caddy, for one test. The system's folders are overlays that are thrown away, Pebble issues
 * the certificates, and pebble-challtestsrv is the DNS. It exists only in the namespaces of `isolated`.
 */
import { execFile, execFileSync } from 'node:child_process'
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setDefaultCACertificates } from 'node:tls'
import { pathToFileURL } from 'node:url'
import { expect, onTestFinished } from 'vitest'
import { findProgram, hasProgram } from '../../system.ts'
import { certificateIn, hasOpenssl } from '../certificate.ts'
import type { CommandResult } from '../command.ts'
import { Daemon } from '../daemon.ts'
import { source } from '../programs.ts'
import { isIsolated } from './namespaces.ts'

const OVERLAID = ['/etc', '/opt', '/usr/local', '/var']
const EMPTIED = ['/run', '/mnt']
/** Shared with systemctl.ts. */
const STATE = '/run/stand-in'
const ACME = 'https://127.0.0.1:14000/dir'
const ROOT_CERTIFICATE = join(STATE, 'root.pem')

/** Root's under sudo. */
const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

export const canInstall =
  isIsolated() &&
  hasOpenssl &&
  hasProgram('curl') &&
  hasProgram('caddy') &&
  hasProgram('pebble') &&
  hasProgram('systemd')

function mountFolders(): void {
  for (const folder of EMPTIED) execFileSync('mount', ['-t', 'tmpfs', '-o', 'mode=755', 'tmpfs', folder])
  for (const folder of OVERLAID) {
    const [upper, work] = [join('/run/upper', folder), join('/run/work', folder)]
    for (const one of [upper, work]) mkdirSync(one, { recursive: true })
    execFileSync('mount', [
      '-t',
      'overlay',
      '-o',
      `lowerdir=${folder},upperdir=${upper},workdir=${work}`,
      'overlay',
      folder,
    ])
  }
  for (const folder of [STATE, '/run/systemd/system']) mkdirSync(folder, { recursive: true })
  // It may be a link into /run.
  rmSync('/etc/resolv.conf', { force: true })
  writeFileSync('/etc/resolv.conf', 'nameserver 127.0.0.1\n')
}

function writeStandIns(): void {
  const scripts = {
    systemctl: `exec '${process.execPath}' '${source('test/harness/hosting/systemctl.ts')}' "$@"`,
    journalctl: `exec tail "$2" "${STATE}/\${1#--unit=}.log"`,
  }
  for (const [name, line] of Object.entries(scripts))
    writeFileSync(`/usr/local/sbin/${name}`, `#!/bin/sh\n${line}\n`, { mode: 0o755 })
}

export class DebianServer {
  private readonly dns = new Daemon(
    [
      `${findProgram('pebble')}-challtestsrv`,
      '-dns01=127.0.0.1:53',
      '-management=127.0.0.1:8055',
      '-http01=',
      '-https01=',
      '-tlsalpn01=',
      '-defaultIPv4=',
      '-defaultIPv6=',
    ],
    { ready: /Starting management server/, stopSignal: 'SIGKILL' },
  )
  readonly pebble = new Daemon(
    [
      '/usr/bin/env',
      'PEBBLE_VA_NOSLEEP=1',
      'PEBBLE_WFE_NONCEREJECT=0',
      findProgram('pebble'),
      `-config=${STATE}/pebble.json`,
      '-dnsserver=127.0.0.1:53',
    ],
    { ready: /ACME directory available/, stopSignal: 'SIGKILL' },
  )

  /** The authority of the certificates that Pebble issues. The test's own requests trust it. */
  get rootCertificate(): Buffer {
    return readFileSync(ROOT_CERTIFICATE)
  }

  /** DNS leads `domains` to it. */
  static async start(...domains: string[]): Promise<DebianServer> {
    if (!isIsolated()) throw new Error('This would change the real system. Run it by `npm run soak`.')
    const server = new DebianServer()
    mountFolders()
    onTestFinished(() => server.remove())
    writeStandIns()
    await server.dns.start()
    await server.startPebble()
    await server.must('systemctl', 'start', 'caddy')
    for (const domain of domains) await server.point(domain)
    return server
  }

  private async startPebble(): Promise<void> {
    const { GONGNI_TLS_CERT: certificate, GONGNI_TLS_KEY: privateKey } = certificateIn(STATE)
    const addresses = { listenAddress: '127.0.0.1:14000', managementListenAddress: '127.0.0.1:15000' }
    const pebble = { ...addresses, certificate, privateKey, httpPort: 80, tlsPort: 443 }
    const issuer = { module: 'acme', ca: ACME, test_ca: ACME, trusted_roots_pem_files: [certificate] }
    writeFileSync(join(STATE, 'pebble.json'), JSON.stringify({ pebble }))
    writeFileSync(join(STATE, 'issuer.json'), JSON.stringify(issuer))
    await this.pebble.start()
    const retry = ['--retry', '10', '--retry-connrefused']
    await this.must(
      findProgram('curl'),
      ...retry,
      '--cacert',
      certificate,
      '-o',
      ROOT_CERTIFICATE,
      'https://127.0.0.1:15000/roots/0',
    )
    setDefaultCACertificates([this.rootCertificate.toString()])
  }

  private async remove(): Promise<void> {
    for (const unit of ['gongni', 'caddy']) await this.run('systemctl', 'stop', unit)
    await Promise.all([this.pebble.stop(), this.dns.stop()])
    execFileSync('umount', ['--lazy', ...OVERLAID, ...EMPTIED])
  }

  /** Gives a name its A record. */
  async point(domain: string, address = '127.0.0.1'): Promise<void> {
    for (const action of ['clear-a', 'add-a'])
      await fetch(`http://127.0.0.1:8055/${action}`, {
        method: 'POST',
        body: JSON.stringify({ host: domain, addresses: [address] }),
      })
  }

  /** Runs a command as root, in English, without a terminal. */
  run(program: string, ...args: string[]): Promise<CommandResult> {
    const env = { PATH, LANG: 'en_GB.UTF-8', NODE_EXTRA_CA_CERTS: ROOT_CERTIFICATE }
    return new Promise((resolve) => {
      execFile(program, args, { cwd: '/', env }, (error, out, err) =>
        resolve({ code: error === null ? 0 : Number(error.code ?? 1), out, err }),
      )
    })
  }

  /** Like `run`, but returns the output, and throws if the command fails. */
  async must(program: string, ...args: string[]): Promise<string> {
    const { code, out, err } = await this.run(program, ...args)
    if (code !== 0)
      throw new Error(`${[program, ...args].join(' ')} ended with ${code}: ${err}\n${out.slice(-300)}`)
    return out
  }

  /** Runs a Node program, and kills it before the first call that matches (fixtures/killBefore.mjs). */
  async killBefore(call: string, ...command: string[]): Promise<void> {
    const hook = `NODE_OPTIONS=--import=${pathToFileURL(source('test/fixtures/killBefore.mjs')).href}`
    const words = ['env', hook, `KILL_BEFORE=${call}`, ...command]
    expect(await this.must('sh', '-c', '"$@" >&2; echo $?', 'sh', ...words), call).toBe('137\n')
  }

  /** The command must end with this code and these words, and change no file. */
  async expectNoChange(code: number, words: string, program: string, ...args: string[]): Promise<void> {
    const before = this.changes()
    const result = await this.run(program, ...args)
    expect([result.code, result.out + result.err]).toEqual([code, expect.stringContaining(words)])
    expect(this.changes()).toEqual(before)
  }

  logOf(service: string): string {
    return readFileSync(join(STATE, `${service}.service.log`), 'utf8')
  }

  /** The files that differ from this machine's, with their content, outside what a running Caddy keeps. */
  private changes(): Record<string, string> {
    const files = globSync('/run/upper/**/{*,.*}', {
      withFileTypes: true,
      exclude: ['/run/upper/var/lib/caddy'],
    })
    const paths = files.filter((file) => file.isFile()).map(({ parentPath, name }) => join(parentPath, name))
    return Object.fromEntries(
      paths.map((path) => [path.slice('/run/upper'.length), readFileSync(path, 'latin1')]),
    )
  }
}
