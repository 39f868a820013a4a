import { isIPv6 } from 'node:net'
import type { NetworkInterfaceInfo } from 'node:os'
import type { Config } from './config.ts'
import { defaultRoute } from './defaultRoute.ts'
import { tr } from './locale.ts'

export type Interfaces = NodeJS.Dict<Pick<NetworkInterfaceInfo, 'address' | 'family' | 'internal'>[]>

/** Adapters of containers, virtual machines and VPNs, which colleagues usually cannot reach. */
const VIRTUAL =
  /^(docker|br-|bridge|veth|virbr|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt|zerotier)/i
/** The fixed addresses of VirtualBox and of the Windows hotspot, whose adapters have ordinary names. */
const HOST_ONLY = /^192\.168\.(56|137)\.1$/
const PRIVATE = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)/

/** Whether a link to this address opens on another device. */
export const isShareable = (url: string): boolean => !/^https?:\/\/(localhost|127\.|\[::1\])/.test(url)

const listensEverywhere = ({ host }: Config): boolean => host === '0.0.0.0' || host === '::'

let lastRoute: { adapters: string; route: string | null } | undefined

/** Reading the routes may start a program, so it is repeated only when the adapters change. */
function cachedRoute(adapters: string): string | null {
  if (lastRoute?.adapters !== adapters) lastRoute = { adapters, route: defaultRoute() }
  return lastRoute.route
}

/** The IPv4 addresses served besides loopback, likeliest office address first. Throws if `--lan` finds none. */
export function lanAddresses(config: Config, interfaces: () => Interfaces, routeOf = cachedRoute): string[] {
  // Behind a public URL, internal addresses must not show up in response headers.
  if (!listensEverywhere(config) || config.url !== null) return []
  const found = Object.entries(interfaces()).flatMap(([name, list = []]) =>
    list
      .filter(
        ({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'),
      )
      .map(({ address }) => ({ name, address })),
  )
  if (config.lan && found.length === 0) {
    throw new Error(
      tr(
        '这台电脑没有局域网地址。请先连接网络，或去掉 --lan。',
        'This computer has no network address. Connect it to the network, or leave out --lan.',
      ),
    )
  }
  const route = found.length > 1 ? routeOf(JSON.stringify(found)) : null
  // A VPN often takes the default route.
  const rank = ({ name, address }: (typeof found)[number]): number =>
    (VIRTUAL.test(name) || HOST_ONLY.test(address) ? 4 : 0) +
    (route === name || route === address ? 0 : 2) +
    (PRIVATE.test(address) ? 0 : 1)
  return found.toSorted((a, b) => rank(a) - rank(b)).map(({ address }) => address)
}

export const urlOf = ({ tlsCert }: Config, host: string, port: number): string =>
  `${tlsCert === null ? 'http' : 'https'}://${isIPv6(host) ? `[${host}]` : host}:${port}`

/** The address used in links. Only `--lan` picks an interface: a container's own address is unreachable. */
export function publicUrl(config: Config, port: number, lan: readonly string[] = []): string {
  const own = listensEverywhere(config) ? '127.0.0.1' : config.host
  return config.url ?? urlOf(config, config.lan ? (lan[0] ?? own) : own, port)
}

/** The values accepted in an Origin header, which omits ports 80 and 443. */
export function allowedOrigins(config: Config, port: number, lan: readonly string[]): string[] {
  const local = ['127.0.0.1', 'localhost', ...lan].map((host) => urlOf(config, host, port))
  return [...new Set([publicUrl(config, port, lan), ...local].map((url) => new URL(url).origin))]
}
