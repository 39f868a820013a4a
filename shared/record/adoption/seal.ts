import { z } from 'zod'
import { EventId, PlanId } from '#shared/plan/ids.ts'
import { canonical } from '../journal.ts'
import { Fingerprint } from './events.ts'

const Signature = z.string().regex(/^[0-9a-f]{128}$/)
/** A raw public key, in hex. */
const PublicKey = z.string().regex(/^[0-9a-f]{64}$/)

/** A signature over the record up to a correction, and over whether the adoption is then void. */
const CorrectionSeal = z.object({
  seq: z.int().positive(),
  head: Fingerprint,
  isVoid: z.boolean(),
  key: PublicKey,
  signature: Signature,
})
type CorrectionSeal = z.infer<typeof CorrectionSeal>

/** The server's Ed25519 signature over a plan's record up to the event that adopted it. */
export const Seal = z.object({
  version: z.literal(1),
  plan: PlanId,
  round: EventId,
  fingerprint: Fingerprint,
  /** The adopting event's number and hash. */
  seq: z.int().positive(),
  head: Fingerprint,
  key: PublicKey,
  signature: Signature,
  /** The same key's signature of `transferText`, added when the plan is exported in an archive. */
  transfer: Signature.optional(),
  /** Set if the plan was recovered from devices. A substitute stands for a seal that none held, and confirms nothing. */
  recovered: z.enum(['original', 'substitute']).optional(),
  /** One for each correction after `seq`, in order. */
  corrections: z.array(CorrectionSeal).optional(),
})
export type Seal = z.infer<typeof Seal>

/** The text whose UTF-8 bytes are signed. */
export const sealText = ({
  version,
  plan,
  round,
  fingerprint,
  seq,
  head,
  key,
  recovered,
}: Omit<Seal, 'signature'>): string =>
  `${recovered === 'substitute' ? 'gongni-substitute' : 'gongni-seal'}\n${canonical({ version, plan, round, fingerprint, seq, head, key })}`

export const correctionText = (
  seal: Seal,
  { seq, head, isVoid, key }: Omit<CorrectionSeal, 'signature'>,
): string => `gongni-correction\n${canonical({ seal: seal.signature, seq, head, isVoid, key })}`

export const isVoided = (seal: Seal | null): boolean => seal?.corrections?.at(-1)?.isVoid === true

/**
 * Signed to let another server issue this plan's bundles. The seal fixes each event's content but allows erasure,
 * so this adds the number of the round's events: no vote can then pass as an erased comment. It also
 * counts the corrections that this key signed, so that none can be dropped.
 */
export function transferText(seal: Seal, events: readonly { body: unknown }[]): string {
  const { round, seq, signature } = seal
  const corrections = seal.corrections?.filter(({ key }) => key === seal.key).length || undefined
  const OfRound = z.object({ round: z.literal(round) })
  const count = events.slice(0, seq).filter(({ body }) => OfRound.safeParse(body).success).length
  return `gongni-transfer\n${canonical({ corrections, events: count, signature })}`
}
