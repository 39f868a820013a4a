/** Rebuilds one plan from the devices' copies of it. */
import * as Y from 'yjs'
import { failFast } from '#shared/plan/validation/failFast.ts'
import type { FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf, FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { currentRound, type Round, roundsOf, wasAdopted } from '#shared/record/adoption/rounds.ts'
import { correctionText, type Seal, sealText } from '#shared/record/adoption/seal.ts'
import { CORRECTION_KINDS } from '#shared/record/adoption/verifyCorrections.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { knownEvents, PlanEventBody, type RawEvent, type StampedPlanEvent } from '#shared/record/events.ts'
import type { CutKind, LossKind } from '#shared/record/recovered.ts'
import { replay } from '#shared/record/reduce.ts'
import type { Stage } from '#shared/record/roles.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { commentedText, mergePositions } from '#shared/text/carryPositions.ts'
import { FRONT } from '#shared/text/roots.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import type { TitledLoss } from '#shared/wire/routes/recovery.ts'
import { generatePrivateKey, isSignedWith, publicKeyOf, signText } from '../../store/adoption/ed25519.ts'
import { planScope } from '../../store/record/journal.ts'
import { applyAll } from '../../store/text/apply.ts'
import { participantsOf } from '../plans/sharing.ts'
import { append, commonRecord, type Stamper, withErasures } from './mergeRecords.ts'
import { type Copy, fromBase64 } from './readRecoveryFile.ts'

function docOf(...texts: (string | undefined)[]): Y.Doc {
  const doc = new Y.Doc()
  applyAll(
    doc,
    texts.flatMap((text) => (text === undefined ? [] : [fromBase64(text)])),
  )
  return doc
}

/** All that the lost server had acknowledged to any of the devices. */
const syncedText = (copies: readonly Copy[]): Y.Doc => docOf(...copies.map(({ text }) => text))

/** Adds a device's unsynced edits by the three-way merge that the device itself would have run. */
function addUnsynced(doc: Y.Doc, { text, unsynced }: Copy): Conflict[] {
  if (unsynced === undefined) return []
  const before = Y.snapshot(doc)
  const [old, own] = [docOf(text), docOf(unsynced)]
  const [base, ours, theirs] = [readTree(old), readTree(own), readTree(doc)]
  const commented = [doc, own].map(commentedText)
  applyAll(doc, [fromBase64(unsynced)])
  if (Y.equalSnapshots(before, Y.snapshot(doc))) return []
  const { tree, conflicts } = mergePlans(base, ours, theirs)
  doc.transact(() => {
    writeTree(doc, tree)
    mergePositions(doc, old.getMap(FRONT).toJSON(), commented)
  })
  return conflicts
}

/** The frozen form with this fingerprint: a device's copy of it, or else the text read again. */
function findFrozen(fingerprint: string, doc: Y.Doc, copies: readonly Copy[]): string | null {
  for (const { frozen } of copies)
    if (frozen !== undefined && fingerprintOf(frozen) === fingerprint)
      return failFast(FrozenPlan).safeParse(JSON.parse(frozen)).success ? frozen : null
  const read = freeze(doc, fingerprint)
  return read.fingerprint === fingerprint ? read.canonical : null
}

/**
 * An adopted round's seal, as the devices held it. What none of them held is filled in with a key that is then thrown
 * away, so it cannot pass for the lost server's signature, nor for this one's.
 */
function recoverSeal(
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

export type RecoveredPlan = {
  id: PlanId
  title: string | null
  stage: Stage
  row: Copy['row']
  isDeleted: boolean
  amends: PlanId | null
  summary: SummaryRef | undefined
  text: Uint8Array
  events: RawEvent[]
  frozen: { round: EventId; canonical: string; seal: Seal | null } | null
  /** The files that it uses, whether or not a device has them. */
  files: FileHash[]
  /** Who had access to it, as far as the files show. */
  readers: UserId[]
  gaps: { bodies: number[]; rounds: EventId[] }
  losses: TitledLoss[]
}

type Context = { by: Stamper; isAdopted: (plan: PlanId) => boolean }
/** The plan that a round amends or redrafts. */
const originalOf = (round: Round | undefined): PlanId | undefined => (round?.redrafts ?? round?.amends)?.plan

type Cut = { index: number; kind: CutKind }

/** An event that cannot be rebuilt: one that a guest's copy hides, or a vote whose original or text is lost. */
function findCut(
  events: readonly RawEvent[],
  doc: Y.Doc,
  copies: readonly Copy[],
  context: Context,
): Cut | null {
  const hidden = events.findIndex(
    ({ body, standIn, withheld }) => body === null && standIn !== undefined && withheld !== 'writers',
  )
  if (hidden >= 0) return { index: hidden, kind: 'guest-record' }
  const indexOf = (round: Round | undefined): number => events.findIndex(({ id }) => id === round?.id)
  const rounds = roundsOf(knownEvents(events))
  const original = originalOf(rounds[0])
  if (original !== undefined && !context.isAdopted(original))
    return { index: indexOf(rounds[0]), kind: 'no-original' }
  const current = currentRound(rounds)
  if (current !== null && findFrozen(current.fingerprint, doc, copies) === null)
    return { index: indexOf(current), kind: 'no-frozen-text' }
  return null
}

/** `canonical` is the current round's frozen text, and `cuts` says why something was left out. */
type RebuiltRecord = { kept: RawEvent[]; amends: PlanId | null; canonical: string | null; cuts: CutKind[] }

/** Ends the record before a vote that cannot be rebuilt, rather than attach it to another text. */
function rebuildRecord(
  events: RawEvent[],
  doc: Y.Doc,
  copies: readonly Copy[],
  context: Context,
): RebuiltRecord {
  const cuts: CutKind[] = []
  let kept = events
  for (let cut; (cut = findCut(kept, doc, copies, context));) {
    cuts.push(cut.kind)
    kept = kept.slice(0, cut.index)
  }
  const rounds = roundsOf(knownEvents(kept))
  const current = currentRound(rounds)
  const canonical = current && findFrozen(current.fingerprint, doc, copies)
  // Before a vote, only the plan's row names its original.
  const original =
    rounds.length > 0 ? originalOf(rounds[0]) : copies.find(({ row }) => row?.amends)?.row?.amends
  if (original === undefined || context.isAdopted(original))
    return { kept, amends: original ?? null, canonical, cuts }
  return { kept, amends: null, canonical, cuts: [...cuts, 'no-original'] }
}

export function recoverPlan(id: PlanId, copies: readonly Copy[], context: Context): RecoveredPlan {
  const doc = syncedText(copies)
  const common = commonRecord(copies)
  const { kept, amends, canonical, cuts } = rebuildRecord(common.events, doc, copies, context)
  const { events, lost } = withErasures(id, kept, copies, context.by)
  const writers = copies.filter(({ from }) => seesAllPlans(from.account.role))
  const edited = writers.filter(({ unsynced }) => unsynced !== undefined)
  for (const copy of canonical === null ? edited : [])
    for (const conflict of addUnsynced(doc, copy)) {
      const body = PlanEventBody.parse({ kind: 'conflict-opened', conflict, theirsBy: [] })
      append(planScope(id), events, { ...context.by, author: copy.from.account.user.id }, body)
    }

  const known = knownEvents(events)
  const { stage, rounds, erasures } = replay(known)
  const round = currentRound(rounds)
  const seals = copies.flatMap(({ seal }) => seal ?? [])
  const seal = round !== null && wasAdopted(round) ? recoverSeal(id, round, known, seals) : null
  const text = Y.encodeStateAsUpdate(doc)
  const { front, blocks } = blocksOfDoc(doc)
  const title = planName(front, blocks)
  const erased = new Set(copies.flatMap((copy) => erasedFiles(copy.events)))
  const images = filesInUpdate(text).filter((hash) => !erased.has(hash) || canonical?.includes(hash))

  const loss = (kind: LossKind, count: number): TitledLoss => ({ plan: id, title, kind, count })
  const longest = Math.max(...copies.map((copy) => copy.events.length))
  const files = common.diverging.map(({ from }) => from.name)
  const counted = [
    { ...loss('diverged', longest - common.events.length), files },
    loss('withheld', lost.length),
    loss('seal', Number(seal?.recovered === 'substitute')),
    loss('frozen-edits', canonical === null ? 0 : edited.length),
  ]
  const isOpen = stage === 'consultation' || stage === 'ballot'
  return {
    id,
    title,
    stage,
    row: copies.find(({ row }) => row)?.row,
    isDeleted: canonical === null && writers.some(({ isDeleted }) => isDeleted),
    amends,
    summary: front.summary,
    text,
    events,
    frozen: round === null || canonical === null ? null : { round: round.id, canonical, seal },
    files: [...new Set([...images, ...erasures.attached])],
    readers: [
      ...copies.filter(({ isDeleted }) => !isDeleted).map(({ from }) => from.account.user.id),
      ...(isOpen ? events.map(({ author }) => author) : []),
      ...(round?.status === 'open' ? participantsOf(round) : []),
    ],
    gaps: { bodies: lost, rounds: rounds.filter((one) => one !== round).map((one) => one.id) },
    losses: [
      ...[...new Set(cuts)].map((kind) => loss(kind, common.events.length - kept.length)),
      ...counted.filter(({ count }) => count > 0),
    ],
  }
}
