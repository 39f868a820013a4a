import { mayLink } from '#shared/text/mayLink.ts'

const MAIL = /^[^\s@/:]+@[^\s@/]+\.[^\s@/.]+$/u
/** Hosts typed without a scheme: an IPv4 address or a domain name. */
const IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}(?:[:/?#]|$)/u
const DOMAIN = /\.(?:[a-z]{2,}|xn--[a-z\d-]+)$/iu

function isWeb(address: string, typed: string): boolean {
  const url = URL.parse(address)
  if (url === null || /\s/u.test(address)) return false
  const { hostname } = url
  if (DOMAIN.test(hostname) || IPV4.test(typed)) return true
  // A host without a dot needs an explicit scheme, as in the intranet URL http://oa/.
  return address === typed && !hostname.startsWith('xn--')
}

/** Adds the web or mail scheme to a typed address. Returns '' for empty input and null for invalid input. */
export function normalizeUrl(input: string): string | null {
  const typed = input.trim()
  if (typed === '') return ''
  if (MAIL.test(typed)) return `mailto:${typed}`
  // example.org:8080 begins with a host, not with a scheme.
  const hasScheme = mayLink(typed) || /^[a-z][a-z\d+.-]*:(?!\d)/iu.test(typed)
  const address = hasScheme ? typed : `https://${typed}`
  if (/^https?:/iu.test(address)) return isWeb(address, typed) ? address : null
  if (/^mailto:/iu.test(address)) return MAIL.test(address.slice(7)) ? address : null
  return /^tel:\+?[\d() -]{3,}$/iu.test(address) ? address : null
}
