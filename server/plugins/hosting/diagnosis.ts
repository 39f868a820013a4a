/** Why https does not answer with this installation, and what to do about it. */
import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { tr } from '../../lib/locale.ts'
import { CADDY, SERVICE } from './places.ts'
import type { ProbeResponse, Sight } from './probe.ts'
import { journalOf, quoted } from './system.ts'

export type Cause =
  | 'service'
  | 'caddy'
  | 'no-dns'
  | 'filing'
  | 'elsewhere'
  | 'ports'
  | 'certificate'
  | 'port-443'

/** Mainland clouds answer for an unfiled domain with a page of their own, or a redirect to one. */
const isFilingPage = ({ status = 0, location = '', body = '' }: ProbeResponse): boolean =>
  /webblock|beian/i.test(location) || (status === 403 && /备案|ICP|beian/.test(body))

const redirectsToHttps = ({ location }: ProbeResponse, domain: string): boolean =>
  location?.startsWith(`https://${domain}/`) === true

/**
 * Why a certificate would be refused, as far as that shows before Caddy has the site. Each reload asks Let's Encrypt
 * again, and five failures in an hour block the name.
 */
export function causeBeforeInstall({ caddy, caddyHttp, addresses }: Sight, domain: string): Cause | null {
  const hasCertificate = caddy.status !== undefined
  if (hasCertificate) return null
  if (addresses.length === 0) return 'no-dns'
  if (addresses.some(({ http }) => isFilingPage(http))) return 'filing'
  const isAnother = ({ isOwn, http }: Sight['addresses'][number]): boolean =>
    !isOwn &&
    http.status !== undefined &&
    !redirectsToHttps(http, domain) &&
    (http.status !== caddyHttp.status || http.body !== caddyHttp.body)
  return addresses.some(isAnother) ? 'elsewhere' : null
}

/** Null once the name leads to this installation, and only to it. */
export function causeOf({ service, caddy, addresses }: Sight, domain: string): Cause | null {
  if (service.identity === undefined) return 'service'
  if (caddy.error === 'ECONNREFUSED') return 'caddy'
  if (addresses.length === 0) return 'no-dns'
  const isOurs = ({ identity }: ProbeResponse): boolean => identity === service.identity
  if (addresses.some(({ http }) => isFilingPage(http))) return 'filing'
  if (addresses.some(({ https }) => https.status !== undefined && !isOurs(https))) return 'elsewhere'
  // A server that the data was copied from has the same identity, but then this one has no certificate.
  if (addresses.some(({ https }) => isOurs(https))) return isOurs(caddy) ? null : 'certificate'
  const answered = addresses.filter(({ http }) => http.status !== undefined)
  if (answered.some(({ isOwn, http }) => !isOwn && !redirectsToHttps(http, domain))) return 'elsewhere'
  if (answered.length === 0) return 'ports'
  return isOurs(caddy) ? 'port-443' : 'certificate'
}

const IssuerError = z.object({ identifier: z.string(), issuer: z.string(), error: z.string() })

/** Let's Encrypt's last reason. Debian's Caddy then tries ZeroSSL, which always refuses its account. */
export const refusalIn = (log: readonly string[], domain: string): string | undefined =>
  log
    // The journal also has systemd's own lines.
    .flatMap((line) => parseUntrustedJson(IssuerError, line) ?? [])
    .findLast(({ identifier, issuer }) => identifier === domain && !issuer.includes('zerossl'))?.error

const logOf = (lines: string[]): string => (lines.length === 0 ? '' : `\n${quoted(lines.join('\n'))}`)

export function explain(cause: Cause, { caddy, addresses }: Sight, domain: string): string {
  const where = addresses.map(({ address }) => address).join(', ')
  const filing = tr(
    '服务器在中国大陆的，域名须先在云服务商那里完成 ICP 备案，否则会被拦截。',
    'On a server in mainland China, the domain is blocked until it has an ICP filing with the cloud provider.',
  )
  const messages: Record<Cause, () => string> = {
    service: () =>
      tr(
        '共拟的服务没有应答。原因见 sudo journalctl -u gongni',
        'The Gongni service does not answer. See sudo journalctl -u gongni',
      ) + logOf(journalOf(SERVICE, 5)),
    caddy: () =>
      tr(
        'Caddy 没有在 443 端口上运行。原因见 sudo journalctl -u caddy',
        'Caddy is not listening on port 443. See sudo journalctl -u caddy',
      ) + logOf(journalOf(CADDY, 3)),
    'no-dns': () =>
      tr(
        `DNS 里查不到 ${domain}。请在域名服务商那里添加一条 A 记录，指向这台服务器的公网 IP，再等几分钟。`,
        `DNS has no address for ${domain}. At the domain’s provider, add an A record with this server’s public IP address, and wait a few minutes.`,
      ),
    filing: () =>
      tr(`${domain} 打开的是备案提示页。`, `${domain} answers with a notice about filing. `) + filing,
    elsewhere: () =>
      tr(
        `${domain} 指向 ${where}，应答的不是这里的共拟。请把它的 A 和 AAAA 记录都改为这台服务器的公网 IP。`,
        `${domain} points to ${where}, where something other than this Gongni answers. Set all its A and AAAA records to this server’s public IP address.`,
      ),
    ports: () =>
      tr(
        `${domain} 指向 ${where}，那里的 80 和 443 端口没有应答。若这不是本服务器的公网 IP，请改正 DNS 记录；若是，请在云服务器的安全组和防火墙里放行这两个 TCP 端口。`,
        `${domain} points to ${where}, where ports 80 and 443 do not answer. If that is not this server’s public IP address, correct the DNS record. If it is, open both TCP ports in the cloud’s security group and in the firewall. `,
      ) + filing,
    certificate: () =>
      tr(
        `这台服务器还没有 ${domain} 的有效证书（${caddy.error ?? caddy.status}）。请确认 ${where} 是它的公网 IP，80 和 443 端口对所有地址开放，并且它能访问外网。详情见 sudo journalctl -u caddy。`,
        `This server has no valid certificate for ${domain} yet (${caddy.error ?? caddy.status}). Check that ${where} is its public IP address, that ports 80 and 443 are open to everybody, and that it can reach the internet. See sudo journalctl -u caddy. `,
      ) +
      filing +
      logOf([refusalIn(journalOf(CADDY, 200), domain) ?? []].flat()),
    'port-443': () =>
      tr(
        `证书已经有了，但 ${where} 的 443 端口没有应答。请在云服务器的安全组和防火墙里放行这个 TCP 端口。`,
        `The certificate is there, but port 443 of ${where} does not answer. Open that TCP port in the cloud’s security group and in the firewall. `,
      ) + filing,
  }
  // Some networks do not let a server reach its own public address.
  const isUnsure = (cause === 'ports' || cause === 'port-443') && caddy.identity !== undefined
  const otherwise = tr(
    `\n若手机上能打开 https://${domain}，就不必处理：建立委员会的链接见 sudo journalctl -u gongni，已有委员会的运行 sudo gongni chair-link。`,
    `\nIf https://${domain} opens on a phone, all is well: the link that founds the committee is in sudo journalctl -u gongni, and sudo gongni chair-link signs its chair in.`,
  )
  return messages[cause]() + (isUnsure ? otherwise : '')
}
