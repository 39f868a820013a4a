import { z } from 'zod'
import { mayInvite } from '#shared/record/permissions.ts'
import { LoginMade } from '../api.ts'
import { domainName } from '../domainName.ts'
import { Empty } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** Null if the host is neither a domain name nor an IP address. A URL alone allows signs such as `;` in it. */
function originOf(address: string): string | null {
  const url = new URL(address)
  const host = url.hostname.startsWith('[') ? url.hostname : domainName(url.hostname)
  if (host === null) return null
  url.hostname = host
  return url.origin
}

/** A server's address: http or https, a host and perhaps a port. It parses to the origin. */
export const ServerAddress = z
  .url({ protocol: /^https?$/, abort: true })
  .max(300)
  .refine((url) => new URL(url).href === `${new URL(url).origin}/`, {
    error: 'Expected an address without a path, such as https://plan.example.org',
  })
  .transform(originOf)
  .pipe(z.string({ error: 'Expected a domain name, such as plan.example.org, or an IP address' }))

/** Moving a committee to another server (RULES O10). */
export const moveApi = {
  declare: {
    method: 'PUT',
    path: '/committee/move',
    summary: 'Say that the committee is moving to another address; this server then refuses its edits',
    auth: 'session',
    role: mayInvite,
    whileMoving: true,
    body: z.object({ to: ServerAddress }),
    response: Empty,
  },
  callOff: {
    method: 'DELETE',
    path: '/committee/move',
    summary: 'Call the move off, so that this server takes edits again',
    auth: 'session',
    role: mayInvite,
    whileMoving: true,
    response: Empty,
  },
  createLink: {
    method: 'POST',
    path: '/committee/move/logins',
    summary: 'Create the caller’s one-time login link for the new address',
    auth: 'session',
    whileMoving: true,
    response: LoginMade,
    statuses: [201],
  },
} as const satisfies RouteGroup
