import { BlockList, isIPv6 } from 'node:net'
import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import { z } from 'zod'

const AddressOrRange = z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], {
  error: 'expected IP addresses or CIDR ranges, separated by commas',
})

/** The GONGNI_TRUSTED_PROXIES setting. Loopback is always trusted. */
export const TrustedProxies = z
  .string()
  .transform((list) => list.split(/[\s,]+/).filter(Boolean))
  .pipe(AddressOrRange.array())
  .default([])

const LOOPBACK = ['127.0.0.0/8', '::1']

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIPv6(address) ? 'ipv6' : 'ipv4')

function matcher(ranges: readonly string[]): (address: string) => boolean {
  const list = new BlockList()
  for (const range of ranges) {
    const [address = '', prefix] = range.split('/')
    if (prefix === undefined) list.addAddress(address, familyOf(address))
    else list.addSubnet(address, Number(prefix), familyOf(address))
  }
  return (address) => list.check(address, familyOf(address))
}

export const isLoopback = matcher(LOOPBACK)

/** Some proxies, such as IIS, append the client's port. */
const withoutPort = (hop: string): string => hop.replace(/^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2')

/** The X-Forwarded-For entries followed by the socket's peer: the nearest hop is last. */
function hopsOf(c: Context): string[] {
  const { incoming } = (c.env ?? {}) as Partial<HttpBindings>
  const forwarded = (c.req.header('x-forwarded-for') ?? '').split(',').map((hop) => withoutPort(hop.trim()))
  return [...forwarded.filter(Boolean), incoming?.socket.remoteAddress ?? 'unknown']
}

/** Resolves a request to its nearest hop that is not a trusted proxy. Earlier entries can be forged. */
export function clientAddressResolver(trustedProxies: readonly string[]): (c: Context) => string {
  const isTrusted = matcher([...LOOPBACK, ...trustedProxies])
  return (c) => hopsOf(c).reduceRight((nearer, farther) => (isTrusted(nearer) ? farther : nearer))
}

/** Whether the request started on this machine, as far as any proxy in between reports. */
export const isLocalRequest = (c: Context): boolean =>
  hopsOf(c).every(isLoopback) && isLoopback(c.req.header('x-real-ip') ?? '::1')
