import { X509Certificate } from 'node:crypto'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { HttpsOffer } from '#shared/wire/https.ts'
import type { Https } from '../../../features/deps.ts'
import { isLoopback } from '../../../lib/clientAddress.ts'
import { Mutex } from '../../../lib/mutex.ts'
import type { HttpsOptions } from '../../types.ts'
import { type Authority, authorityFor, isValidAt } from './authorities.ts'

const CHECK_MS = 10_000
/** How long a new authority is announced. */
const NEWS_MS = 30 * DAY_MS

const hostOf = (origin: string): string => new URL(origin).hostname.replace(/^\[(.*)\]$/, '$1')

/** An https listener beside the http one, with certificates from a local authority (docs/operate/deployment.md). */
export class LanHttps implements Https {
  private readonly options: HttpsOptions
  private readonly mutex = new Mutex()
  private listener: ReturnType<HttpsOptions['addListener']> | null = null
  private running: { port: number; timer: NodeJS.Timeout } | null = null
  private issued: { authority: Authority; certificate: X509Certificate; at: number } | null = null

  constructor(options: HttpsOptions) {
    this.options = options
  }

  /** Rejects if the authority cannot be stored or the port is taken. Without an address yet, it waits for one. */
  async start(host: string, port: number): Promise<void> {
    this.stop()
    this.listener ??= this.options.addListener({ cert: '', key: '' })
    await this.refresh()
    this.running = {
      port: await this.listener.listen(host, port),
      timer: setInterval(() => this.refresh().catch(this.options.onFault), CHECK_MS).unref(),
    }
  }

  stop(): void {
    clearInterval(this.running?.timer)
    this.running = null
    this.listener?.close()
    this.listener?.disconnectOtherComputers()
  }

  /** Follows the server's address, and renews its certificate daily. That certificate's key is never stored. */
  refresh(): Promise<void> {
    return this.mutex.run(async () => {
      const hosts = this.lanOrigins().map(hostOf)
      const now = this.options.now()
      const [main] = hosts
      const { issued } = this
      if (main === undefined) return
      const kept = issued?.authority.hosts.includes(main) && isValidAt(issued.authority, now) ? issued : null
      if (kept !== null && Math.abs(now - kept.at) < DAY_MS) return
      const authority = await authorityFor(this.options.data, hosts, now)
      const { issueCertificate } = await import('./certificates.ts')
      this.listener?.setTls(await issueCertificate(authority, authority.hosts, now))
      this.issued = { authority, certificate: new X509Certificate(authority.cert), at: now }
    })
  }

  /** Each http origin that has an https one, the main one first. */
  addresses(): HttpsOffer['addresses'] {
    const { running, issued } = this
    if (running === null || issued === null) return []
    return this.lanOrigins()
      .filter((http) => issued.authority.hosts.includes(hostOf(http)))
      .map((http) => ({ http, https: new URL(`https://${new URL(http).hostname}:${running.port}`).origin }))
  }

  /** Null while it is off or has no address. */
  offer(): HttpsOffer | null {
    const addresses = this.addresses()
    if (this.issued === null || addresses.length === 0) return null
    const { authority, certificate } = this.issued
    const isNews = this.options.now() - authority.createdAt < NEWS_MS
    return {
      addresses,
      name: certificate.subject.replace('CN=', ''),
      sha256: certificate.fingerprint256,
      sha1: certificate.fingerprint,
      hosts: authority.hosts,
      previousHost: isNews ? authority.previousHost : null,
    }
  }

  /** The authority's certificate in DER, which every system's installer opens. */
  certificate(): Uint8Array<ArrayBuffer> | null {
    return this.issued === null || this.running === null ? null : new Uint8Array(this.issued.certificate.raw)
  }

  /** Loopback needs no https to start offline, and would let the authority vouch for every device's own services. */
  private lanOrigins(): string[] {
    return this.options
      .httpOrigins()
      .filter((origin) => hostOf(origin) !== 'localhost' && !isLoopback(hostOf(origin)))
  }
}
