import { expect, test } from 'vitest'
import {
  type Cause,
  causeBeforeInstall,
  causeOf,
  refusalIn,
} from '../../../../server/plugins/hosting/diagnosis.ts'
import type { ProbeResponse, Sight } from '../../../../server/plugins/hosting/probe.ts'

const OURS = { status: 200, identity: 'installation epoch' }
const REDIRECT = { status: 308, location: 'https://plan.example.org/api/server' }
const SILENT = { error: 'ABORT_ERR' }
const REFUSED = { error: 'ECONNREFUSED' }
const NO_CERTIFICATE = { error: 'EPROTO' }

const at = (http: ProbeResponse, https: ProbeResponse): Sight['addresses'] => [
  { address: '203.0.113.5', isOwn: false, http, https },
]

test.each<[string, Partial<Sight>, Cause | null]>([
  ['all answers', {}, null],
  [
    'a server without IPv6 cannot try its AAAA record',
    { addresses: [...at(REDIRECT, OURS), ...at(SILENT, SILENT)] },
    null,
  ],
  ['the service is down', { service: REFUSED }, 'service'],
  ['Caddy is down', { caddy: REFUSED }, 'caddy'],
  ['the name has no record', { addresses: [] }, 'no-dns'],
  ['another Gongni answers', { addresses: at(REDIRECT, { status: 200, identity: 'other' }) }, 'elsewhere'],
  [
    'a second record leads to another site',
    { addresses: [...at(REDIRECT, OURS), ...at(REDIRECT, { status: 404 })] },
    'elsewhere',
  ],
  ['a parking page answers', { caddy: NO_CERTIFICATE, addresses: at({ status: 200 }, REFUSED) }, 'elsewhere'],
  ['the server that the data came from answers', { caddy: NO_CERTIFICATE }, 'certificate'],
  [
    'the cloud redirects to a notice',
    { addresses: at({ status: 302, location: 'https://cloud.example/webblock.html' }, SILENT) },
    'filing',
  ],
  ['the cloud shows a notice', { addresses: at({ status: 403, body: '网站未完成备案' }, SILENT) }, 'filing'],
  ['nothing answers', { caddy: NO_CERTIFICATE, addresses: at(SILENT, SILENT) }, 'ports'],
  ['only port 80 is open', { addresses: at(REDIRECT, SILENT) }, 'port-443'],
  [
    'no certificate was issued',
    { caddy: NO_CERTIFICATE, addresses: at(REDIRECT, NO_CERTIFICATE) },
    'certificate',
  ],
])('the cause when %s', (_name, sight, cause) => {
  const seen = { service: OURS, caddy: OURS, caddyHttp: REDIRECT, addresses: at(REDIRECT, OURS), ...sight }
  expect(causeOf(seen, 'plan.example.org')).toBe(cause)
})

const WELCOME = { status: 200, body: 'Caddy works!' }

test.each<[string, Partial<Sight>, Cause | null]>([
  ['the name leads to this Caddy’s welcome page', {}, null],
  ['the server cannot reach its own address', { addresses: at(SILENT, SILENT) }, null],
  ['the site works already, though DNS is down', { caddy: OURS, addresses: [] }, null],
  ['the name has no record', { addresses: [] }, 'no-dns'],
  ['a parking page answers', { addresses: at({ status: 200, body: 'For sale' }, REFUSED) }, 'elsewhere'],
  ['a server answers while this Caddy is stopped', { caddyHttp: REFUSED }, 'elsewhere'],
  ['the cloud shows a notice', { addresses: at({ status: 403, body: '网站未完成备案' }, SILENT) }, 'filing'],
])('before Caddy asks for a certificate, the cause when %s', (_name, sight, cause) => {
  const seen = {
    service: REFUSED,
    caddy: REFUSED,
    caddyHttp: WELCOME,
    addresses: at(WELCOME, REFUSED),
    ...sight,
  }
  expect(causeBeforeInstall(seen, 'plan.example.org')).toBe(cause)
})

const refusal = (identifier: string, issuer: string, error: string) =>
  JSON.stringify({ level: 'error', logger: 'tls.obtain', identifier, issuer, error })

test('the reason for a missing certificate is Let’s Encrypt’s, for this name', () => {
  const log = [
    'Reloaded caddy.service - Caddy.',
    refusal('plan.example.org', 'acme-v02.api.letsencrypt.org-directory', 'Timeout during connect'),
    refusal('old.plan.example.org', 'acme-v02.api.letsencrypt.org-directory', 'NXDOMAIN'),
    refusal('plan.example.org', 'acme.zerossl.com-v2-DV90', 'caddy_legacy_user_removed'),
    JSON.stringify({ msg: 'will retry', error: '[plan.example.org] Obtain: caddy_legacy_user_removed' }),
  ]
  expect(refusalIn(log, 'plan.example.org')).toBe('Timeout during connect')
})
