import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { currentRound, type Round, roundsOf, wasAdopted } from '#shared/record/adoption/rounds.ts'
import { Seal, sealText, transferText } from '#shared/record/adoption/seal.ts'
import { hasSignedCorrections } from '#shared/record/adoption/verifyCorrections.ts'
import type { StampedPlanEvent } from '#shared/record/events.ts'
import { isSignedWith, publicKeyOf } from '../adoption/ed25519.ts'
import type { Database } from '../database.ts'
import { InstallationMeta } from '../meta.ts'
import { JournalStore, planScope } from '../record/journal.ts'
import { openLog } from '../text/openLog.ts'
import type { Corruption } from './types.ts'

type PlanEvents = {
  id: PlanId
  committee: CommitteeId
  amends: PlanId | null
  events: readonly StampedPlanEvent[]
}

type Keys = { own: string | null; imported: string[] }

/** This server's private key, and the public keys of the servers that the committee came from. */
async function readKeys(db: Database, committee: CommitteeId): Promise<Keys> {
  const events = await new JournalStore(db).audited(committee, ['imported'])
  return {
    own: await new InstallationMeta(db).signingKey(),
    imported: events.flatMap(({ body }) => body.keys),
  }
}

function hasKnownKey(seal: Seal, { own, imported }: Keys, { events }: PlanEvents): boolean {
  if (seal.recovered !== undefined) return imported.includes(seal.key)
  if (seal.transfer === undefined) return own !== null && seal.key === publicKeyOf(own)
  return imported.includes(seal.key) && isSignedWith(seal.key, transferText(seal, events), seal.transfer)
}

function isValidSeal(stored: string | null, keys: Keys, plan: PlanEvents, round: Round): boolean {
  if (!wasAdopted(round)) return stored === null
  const last = plan.events.find(({ id }) => id === round.end?.id)
  if (stored === null || last === undefined) return false
  try {
    const seal = Seal.parse(JSON.parse(stored))
    const known = [keys.own && publicKeyOf(keys.own), ...keys.imported]
    const { id, fingerprint } = round
    const expected = sealText({
      ...seal,
      plan: plan.id,
      round: id,
      fingerprint,
      seq: last.seq,
      head: last.hash,
    })
    return (
      sealText(seal) === expected &&
      hasKnownKey(seal, keys, plan) &&
      isSignedWith(seal.key, expected, seal.signature) &&
      hasSignedCorrections(
        seal,
        plan.events,
        (key, text, signature) => known.includes(key) && isSignedWith(key, text, signature),
      )
    )
  } catch {
    // The seal or the key cannot be parsed.
    return false
  }
}

/** Checks a plan's frozen texts and seal against its journal, and that its log ends where it was frozen. */
export async function verifyAdoption(db: Database, plan: PlanEvents): Promise<Corruption | null> {
  const fault = (round: string, why: string, table = 'frozen_texts'): Corruption => ({
    table,
    row: `plan ${plan.id}, round ${round}`,
    why,
  })
  const rounds = roundsOf(plan.events)
  const rows = await db.query.selectFrom('frozen_texts').selectAll().where('plan', '=', plan.id).execute()
  const stray = rows.find((row) => !rounds.some(({ id }) => id === row.round))
  if (stray !== undefined) return fault(stray.round, 'the record has no such round')
  for (const round of rounds) {
    const { id } = round
    const row = rows.find((one) => one.round === id)
    if (row === undefined) {
      const isLost = (await new JournalStore(db).gaps(planScope(plan.id))).rounds.includes(id)
      if (isLost && round !== currentRound(rounds)) continue
      return fault(id, 'the row is missing')
    }
    if (fingerprintOf(row.canonical) !== round.fingerprint)
      return fault(id, 'the text differs from its fingerprint')
    if (!isValidSeal(row.seal, await readKeys(db, plan.committee), plan, round))
      return fault(id, 'the seal does not match the record or the signing key')
    if (round === currentRound(rounds) && row.seq !== (await openLog(db).head(plan.id)))
      return fault(id, 'the log does not end where the text was frozen')
    if (((round.redrafts ?? round.amends)?.plan ?? null) !== plan.amends)
      return fault(id, 'the record names another amended plan', 'plans')
  }
  return null
}
