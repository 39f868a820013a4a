/** Looks at the installation from this server: directly, through Caddy, and by its public name. */
import { lookup } from 'node:dns/promises'
import { get as getHttp, type IncomingMessage } from 'node:http'
import { get as getHttps } from 'node:https'
import { networkInterfaces } from 'node:os'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { ServerStatus } from '#shared/wire/routes/server.ts'
import { errorCode, errorMessage } from '../../lib/errors.ts'
import type { Site } from './places.ts'

const TIMEOUT_MS = 5_000
const MAX_BODY = 65_536

/** `identity` is set if Gongni answered. `error` is the code of a request that got no answer. */
export type ProbeResponse = {
  identity?: string
  status?: number
  location?: string
  body?: string
  error?: string
}

export type Sight = {
  service: ProbeResponse
  /** https on loopback, with the certificate checked. */
  caddy: ProbeResponse
  /** http on loopback. */
  caddyHttp: ProbeResponse
  /** What the name resolves to. Behind a cloud's NAT, none is this server's own. */
  addresses: { address: string; isOwn: boolean; http: ProbeResponse; https: ProbeResponse }[]
}

function identityIn(body: string): Pick<ProbeResponse, 'identity'> {
  const status = parseUntrustedJson(ServerStatus.pick({ installation: true, epoch: true }), body)
  return status ? { identity: `${status.installation} ${status.epoch}` } : {}
}

async function ask(host: string, port: number, domain: string): Promise<ProbeResponse> {
  const options = {
    host,
    port,
    servername: domain,
    path: '/api/server',
    headers: { host: domain },
    agent: false,
    signal: AbortSignal.timeout(TIMEOUT_MS),
  }
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      ;(port === 443 ? getHttps : getHttp)(options, resolve).on('error', reject)
    })
    let body = ''
    for await (const chunk of response.setEncoding('utf8')) {
      body += String(chunk)
      if (body.length > MAX_BODY) break
    }
    return {
      status: response.statusCode ?? 0,
      location: response.headers.location ?? '',
      body,
      ...identityIn(body),
    }
  } catch (cause) {
    return { error: errorCode(cause) || errorMessage(cause) }
  }
}

export async function probe({ domain, port }: Site): Promise<Sight> {
  const own = Object.values(networkInterfaces()).flatMap((list = []) => list.map(({ address }) => address))
  const service = await ask('127.0.0.1', port, domain)
  const caddy = await ask('127.0.0.1', 443, domain)
  const caddyHttp = await ask('127.0.0.1', 80, domain)
  const found = await lookup(domain, { all: true, order: 'ipv4first' }).catch(() => [])
  const addresses = found.map(async ({ address }) => {
    const [http, https] = await Promise.all([ask(address, 80, domain), ask(address, 443, domain)])
    return { address, isOwn: own.includes(address), http, https }
  })
  return { service, caddy, caddyHttp, addresses: await Promise.all(addresses) }
}
