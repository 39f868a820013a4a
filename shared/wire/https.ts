import { z } from 'zod'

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
