/** `CADDY=1` puts the servers behind Debian's Caddy on loopback, with https and HTTP/2, as `gongni install` does. */
import { createHash, X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { z } from 'zod'
import { certificateIn } from '../../harness/certificate.ts'
import { Daemon, freePort } from '../../harness/daemon.ts'
import { findProgram } from '../../system.ts'

export const IS_BEHIND_CADDY = z.stringbool().default(false).parse(process.env['CADDY'])

const CADDYFILE = join(import.meta.dirname, '../../../server/plugins/hosting/Caddyfile')
/** So Caddy contacts no certificate authority, installs no root and listens only at its site. */
const ISOLATED = ['admin off', 'auto_https off', 'servers {', 'protocols h1 h2', '}']

export type Caddy = AsyncDisposable & {
  /** Starts a proxy for the server on this port, and returns its origin. */
  proxy: (port: number) => Promise<string>
  /** Makes Chromium trust the certificate. With one that is merely accepted, it caches nothing. */
  trustSwitch: string
}

export function prepareCaddy(): Caddy {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-caddy-'))
  const { GONGNI_TLS_CERT: certificate, GONGNI_TLS_KEY: key } = certificateIn(folder)
  const { publicKey } = new X509Certificate(readFileSync(certificate))
  const spki = publicKey.export({ type: 'spki', format: 'der' })
  const daemons: Daemon[] = []
  return {
    trustSwitch: `--ignore-certificate-errors-spki-list=${createHash('sha256').update(spki).digest('base64')}`,
    proxy: async (upstream) => {
      const port = await freePort()
      const site = [`https://:${port} {`, 'bind 127.0.0.1', `tls ${certificate} ${key}`]
      const config = readFileSync(CADDYFILE, 'utf8')
        .replace(/^\{$/m, ['{', ...ISOLATED].join('\n'))
        .replace('{$GONGNI_DOMAIN} {', site.join('\n'))
        .replace('{$GONGNI_UPSTREAM}', `127.0.0.1:${upstream}`)
      if (![...ISOLATED, ...site].every((line) => config.includes(line)))
        throw new Error(`${CADDYFILE} has changed its shape`)
      const file = join(folder, `${port}.Caddyfile`)
      writeFileSync(file, config)
      const command = [findProgram('caddy'), 'run', '--adapter', 'caddyfile', '--config', file]
      // Without a home, Caddy keeps its files in the current folder.
      const options = { cwd: folder, ready: /serving initial configuration/, stopSignal: 'SIGTERM' } as const
      daemons.push(await new Daemon(command, options).start())
      return `https://127.0.0.1:${port}`
    },
    [Symbol.asyncDispose]: async () => {
      for (const daemon of daemons) await daemon.stop()
      rmSync(folder, { recursive: true })
    },
  }
}
