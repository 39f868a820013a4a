import { z } from 'zod'
import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/limits.ts'
import { Me } from '../api.ts'
import { TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** The server's own https on a LAN, and the authority that devices must trust for it. */
export const HttpsOffer = z.object({
  /** Pairs of origins, the main one first. */
  addresses: z.array(z.object({ http: z.string(), https: z.string() })),
  name: z.string(),
  sha256: z.string(),
  /** Windows shows only this one. */
  sha1: z.string(),
  /** The names and addresses that the authority is constrained to. */
  hosts: z.array(z.string()),
  /** Set for a while after this authority has replaced one for another address. */
  previousHost: z.string().nullable(),
})
export type HttpsOffer = z.infer<typeof HttpsOffer>

export const CERTIFICATE_TYPE = 'application/x-x509-ca-cert'

export const httpsApi = {
  offer: {
    method: 'GET',
    path: '/https',
    summary: 'Get the https addresses on the LAN and their certificate authority, if there are any',
    auth: 'public',
    response: z.object({ offer: HttpsOffer.nullable() }),
  },
  certificate: {
    method: 'GET',
    path: '/https/gongni-ca.crt',
    summary: 'Download the certificate of the local authority',
    auth: 'public',
    response: { mediaTypes: [CERTIFICATE_TYPE] },
  },
  startMove: {
    method: 'POST',
    path: '/https/moves',
    summary: 'Create a one-time secret that signs this browser in at the https address',
    auth: 'session',
    response: TokenBody,
    statuses: [201],
  },
  finishMove: {
    method: 'POST',
    path: '/https/login',
    summary: 'Sign in at the https address with that secret',
    auth: 'public',
    body: TokenBody,
    maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES,
    response: Me,
  },
} as const satisfies RouteGroup
