/** The proxy for the server's own requests, which only group robots make. */
import { BlockList, isIP } from 'node:net'
import { z } from 'zod'

/** `except` lists hosts as NO_PROXY does. `ignored` names a variable that is set and unusable. */
export type Proxy = Record<'http' | 'https' | 'except', string | undefined> & { ignored?: string | undefined }

/** Each of these would end the host part of a URL. */
const escapeDelimiters = (text: string): string => text.replaceAll(/[#/?\\]/g, encodeURIComponent)

/** Node decodes the name and the password. One that cannot be decoded, such as `100%`, was written as it is. */
function escapeCredentials(url: string): string {
  return url.replace(/(?<=:\/\/).*(?=@)/, (credentials) => {
    try {
      decodeURIComponent(credentials)
      return escapeDelimiters(credentials)
    } catch {
      return escapeDelimiters(credentials.replaceAll('%', '%25'))
    }
  })
}

/** A bare `host:port`, as Windows shows it, means http. The URL may hold a password, so no message quotes it. */
const ProxyUrl = z
  .string()
  .trim()
  .transform((url) => escapeCredentials(/^\w+:\/\//.test(url) ? url : `http://${url}`))
  .pipe(z.url({ protocol: /^https?$/, normalize: true, error: 'expected http://HOST:PORT' }))

export const ProxySetting = z.union([z.literal('off'), ProxyUrl], {
  error: 'expected http://HOST:PORT, or off',
})

/** GONGNI_PROXY, or else the usual variables. Those are meant for other programs too, so an unusable one is ignored. */
export function proxyOf(setting: string | null, env: Record<string, string | undefined>): Proxy | undefined {
  if (setting === 'off') return undefined
  const read = (name: string): string | undefined => env[name] || env[name.toUpperCase()]
  const urlIn = (name: string): string | undefined => setting ?? ProxyUrl.safeParse(read(name)).data
  const http = urlIn('http_proxy')
  const ignored = ['https_proxy', 'http_proxy'].find((name) => read(name) && urlIn(name) === undefined)
  return { http, https: urlIn('https_proxy') ?? http, except: read('no_proxy'), ignored }
}

const family = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4')

/** The proxy, unless `except` has a range such as 10.0.0.0/8 that holds the host. Node applies the other entries. */
export function proxyFor({ hostname }: URL, proxy: Proxy | undefined): Proxy | undefined {
  const ranges = new BlockList()
  for (const [, address = '', bits] of proxy?.except?.matchAll(/([\da-f.:]+)\]?\/(\d+)/gi) ?? [])
    if (isIP(address) !== 0 && Number(bits) <= (isIP(address) === 6 ? 128 : 32))
      ranges.addSubnet(address, Number(bits), family(address))
  const host = hostname.replaceAll(/[[\]]/g, '')
  return ranges.check(host, family(host)) ? undefined : proxy
}
