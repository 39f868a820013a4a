import type { PlanId } from '#shared/plan/ids.ts'
import { currentRound, type Round, roundsOf } from '#shared/record/adoption/rounds.ts'
import { correctionText, type Seal, sealText } from '#shared/record/adoption/seal.ts'
import { CORRECTION_KINDS } from '#shared/record/adoption/verifyCorrections.ts'
import type { StampedPlanEvent } from '#shared/record/events.ts'
import { generatePrivateKey, isSignedWith, publicKeyOf, signText } from '../../store/adoption/ed25519.ts'

/**
 * An adopted round's seal, as the devices held it. What none of them held is filled in with a key that is then thrown
 * away, so it cannot pass for the lost server's signature, nor for this one's.
 */
export function recoverSeal(
  plan: PlanId,
  { id: round, fingerprint, end }: Round,
  events: readonly StampedPlanEvent[],
  held: readonly Seal[],
): Seal {
  const last = events.find(({ id }) => id === end?.id)
  if (last === undefined) throw new Error(`round ${round} has no adopting event`)
  const privateKey = generatePrivateKey()
  const key = publicKeyOf(privateKey)
  const facts = { version: 1, plan, round, fingerprint, seq: last.seq, head: last.hash } as const
  const matching = held.filter((one) => sealText({ ...one, ...facts }) === sealText(one))
  const original = matching.find(({ recovered }) => recovered !== 'substitute')
  const substitute = { ...facts, key, recovered: 'substitute' } as const
  const seal: Seal = original
    ? { ...facts, key: original.key, signature: original.signature, recovered: 'original' }
    : { ...substitute, signature: signText(privateKey, sealText(substitute)) }

  const signatures = matching.flatMap((one) => one.corrections ?? [])
  const corrections = events
    .filter(({ seq, body }) => seq > last.seq && CORRECTION_KINDS.includes(body?.kind ?? ''))
    .map(({ seq, hash: head }) => {
      const isVoid = currentRound(roundsOf(events.slice(0, seq)))?.status === 'void'
      const textFor = (signer: string): string => correctionText(seal, { seq, head, isVoid, key: signer })
      const signed = signatures.find((one) => isSignedWith(one.key, textFor(one.key), one.signature))
      const signature = signed?.signature ?? signText(privateKey, textFor(key))
      return { seq, head, isVoid, key: signed?.key ?? key, signature }
    })
  return corrections.length === 0 ? seal : { ...seal, corrections }
}
