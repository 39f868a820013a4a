import { isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { domainName } from '#shared/wire/domainName.ts'
import { cliError } from '../../cli/command.ts'

/** Caddy would sign these with an authority of its own, which no phone trusts. */
const LOCAL = /\.(localhost|local|internal|lan|home\.arpa)$/

/** The name in ASCII. Throws CliError unless it can get a public certificate. */
export function parseDomain(given: string): string {
  // domainToASCII would drop a path or a line break, and decode `%`.
  const domain = domainName(/^[\p{L}\p{M}\p{N}.。-]+$/u.test(given) ? domainToASCII(given) : '') ?? ''
  if (isIP(domain) !== 0 || isIP(given.replaceAll(/^\[|\]$/g, '')) !== 0)
    throw cliError(
      '证书需要域名，不能用 IP 地址。请给一个域名添加指向这台服务器的 A 记录，再写这个域名。',
      'A certificate needs a domain name, not an IP address. Give a name an A record for this server, and use that name.',
      2,
    )
  if (!domain.includes('.'))
    throw cliError(
      `${JSON.stringify(given)} 不是域名。请只写域名，如 plan.example.org，不带 https://、端口或路径。`,
      `${JSON.stringify(given)} is not a domain name. Write only the name, such as plan.example.org, without https://, a port or a path.`,
      2,
    )
  if (LOCAL.test(domain))
    throw cliError(
      `${domain} 只能在内网使用，申请不到证书。请用公网域名。`,
      `${domain} is a local name, which gets no certificate. Use a public one.`,
      2,
    )
  return domain
}
