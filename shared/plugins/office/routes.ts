import { z } from 'zod'
import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/validation/limits.ts'
import { Me } from '#shared/wire/api.ts'
import { TokenBody } from '#shared/wire/fields.ts'
import { HttpsOffer } from '#shared/wire/https.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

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
