import { currentRound, roundsOf } from './rounds.ts'
import { correctionText, type Seal } from './seal.ts'

type Events = readonly (Parameters<typeof roundsOf>[0][number] & { seq: number; hash: string })[]

export const CORRECTION_KINDS: readonly string[] = ['meeting-corrected', 'year-reopened']

/** Whether the corrections after the seal, and no others, have valid signatures in it. */
export function hasSignedCorrections(
  seal: Seal,
  events: Events,
  isSigned: (key: string, text: string, signature: string) => boolean,
): boolean {
  const signatures = seal.corrections ?? []
  const corrections = events.filter(
    ({ seq, body }) => seq > seal.seq && CORRECTION_KINDS.includes(body?.kind ?? ''),
  )
  const matches = ({ seq, hash }: Events[number], index: number): boolean => {
    const signed = signatures[index]
    if (signed?.seq !== seq || signed.head !== hash) return false
    // Another key may sign only after the committee has changed servers.
    if (signed.key !== seal.key && seal.transfer === undefined && seal.recovered === undefined) return false
    const round = currentRound(roundsOf(events.filter((event) => event.seq <= seq)))
    return (
      signed.isVoid === (round?.status === 'void') &&
      isSigned(signed.key, correctionText(seal, signed), signed.signature)
    )
  }
  return corrections.length === signatures.length && corrections.every(matches)
}
