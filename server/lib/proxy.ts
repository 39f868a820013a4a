/** The proxy for the server's own requests, which only group robots make. */
import { z } from 'zod'

/** `except` lists hosts as NO_PROXY does. */
export type Proxy = Record<'http' | 'https' | 'except', string | undefined>

/** A bare `host:port`, as Windows shows it, means http. The URL may hold a password, so no message quotes it. */
const ProxyUrl = z
  .string()
  .trim()
  .transform((url) => (url.includes('://') ? url : `http://${url}`))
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
  return { http, https: urlIn('https_proxy') ?? http, except: read('no_proxy') }
}
