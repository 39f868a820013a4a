/** How a robot is reached from an office: through its proxy, trusting the authorities that the system trusts. */
import { once } from 'node:events'
import http, { type IncomingMessage } from 'node:http'
import https from 'node:https'
import { createSecureContext, getCACertificates, type SecureContext } from 'node:tls'
import { z } from 'zod'
import type { RobotFailure } from '#shared/record/reminders/robot.ts'
import { type Proxy, proxyFor } from '../../lib/proxy.ts'

/** Below the client's timeout, so that a test message gets its own error. */
const TIMEOUT_MS = 10_000
const MAX_ANSWER_BYTES = 65_536

/** `text` is cut short if it is too long for a robot's answer. */
export type RobotResponse = { status: number; text: string }

/** Made once: it parses every authority's certificate, on the main thread. */
let secureContext: SecureContext | undefined

function agentFor({ protocol }: URL, proxy: Proxy | undefined): http.Agent {
  const proxyEnv = { http_proxy: proxy?.http, https_proxy: proxy?.https, no_proxy: proxy?.except }
  if (protocol === 'http:') return new http.Agent({ proxyEnv })
  // A gateway that inspects https signs with an authority that only the system knows.
  secureContext ??= createSecureContext({
    ca: [...new Set([...getCACertificates('default'), ...getCACertificates('system')])],
  })
  return new https.Agent({ proxyEnv, secureContext })
}

/** Follows no redirect. Rejects with an error that may quote the address. */
export async function postJson(
  url: URL,
  body: object,
  proxy: Proxy | undefined,
  stop: AbortSignal[],
): Promise<RobotResponse> {
  const signal = AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...stop])
  const headers = { 'content-type': 'application/json; charset=utf-8', 'user-agent': 'Gongni' }
  // The signal does not reach a tunnel that is still being opened, whereas `timeout` does.
  const options = {
    method: 'POST',
    headers,
    agent: agentFor(url, proxyFor(url, proxy)),
    signal,
    timeout: TIMEOUT_MS,
  }
  const request = (url.protocol === 'http:' ? http : https).request(url, options)
  request.on('error', () => undefined).end(JSON.stringify(body))
  const [response] = (await once(request, 'response', { signal })) as [IncomingMessage]
  let bytes = Buffer.alloc(0)
  for await (const chunk of response) {
    bytes = Buffer.concat([bytes, chunk])
    if (bytes.length > MAX_ANSWER_BYTES) break
  }
  return { status: response.statusCode ?? 0, text: bytes.toString('utf8', 0, MAX_ANSWER_BYTES) }
}

const SystemError = z
  .object({ code: z.string(), hostname: z.string(), port: z.number(), statusCode: z.int32() })
  .partial()
  .catch({})

const portOf = ({ port, protocol }: URL): number => Number(port || (protocol === 'http:' ? 80 : 443))

/** Why `postJson` failed, as far as its error tells. */
export function networkFailure(error: unknown, url: URL, proxy: Proxy | undefined): RobotFailure {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error
  const { code = '', hostname, port, statusCode } = SystemError.parse(first)
  const failure = { reason: 'unreachable', code: null } as const
  const via = URL.parse(proxyFor(url, proxy)?.[url.protocol === 'http:' ? 'http' : 'https'] ?? '')
  const isAtProxy = via !== null && (hostname === via.hostname || port === portOf(via))
  if (isAtProxy || code === 'ERR_PROXY_TUNNEL')
    return { ...failure, cause: 'proxy', code: statusCode ?? null }
  if (/CERT|^UNABLE_TO_VERIFY/.test(code)) return { ...failure, cause: 'certificate' }
  return hostname === undefined ? failure : { ...failure, cause: 'dns' }
}
