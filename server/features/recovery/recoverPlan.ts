/** Rebuilds one plan from the devices' copies of it. */
import * as Y from 'yjs'
import type { FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/planName.ts'
import type { SummaryRef } from '#shared/plan/summaryRef.ts'
import { currentRound, type Round, roundsOf, wasAdopted } from '#shared/record/adoption/rounds.ts'
import type { Seal } from '#shared/record/adoption/seal.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import { knownEvents, PlanEventBody, type RawEvent } from '#shared/record/events.ts'
import type { CutKind, LossKind } from '#shared/record/recovered.ts'
import { replay } from '#shared/record/reduce.ts'
import type { Stage } from '#shared/record/roles.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { TitledLoss } from '#shared/wire/routes/recovery.ts'
import { planScope } from '../../store/record/journal.ts'
import { participantsOf } from '../plans/sharing.ts'
import { append, commonRecord, type Stamper, withErasures } from './mergeRecords.ts'
import { addUnsynced, findFrozen, syncedText } from './mergeTexts.ts'
import type { Copy } from './readRecoveryFile.ts'
import { recoverSeal } from './recoverSeal.ts'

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
type Kept = { kept: RawEvent[]; amends: PlanId | null; canonical: string | null; cuts: CutKind[] }

const baseOf = (round: Round | undefined): PlanId | undefined => (round?.redrafts ?? round?.amends)?.plan

/** Ends the record before a vote that cannot be rebuilt, rather than attach it to another text. */
function keepRebuildable(record: RawEvent[], doc: Y.Doc, copies: readonly Copy[], context: Context): Kept {
  const cutAt = (index: number, kind: CutKind): Kept => {
    const rest = keepRebuildable(record.slice(0, index), doc, copies, context)
    return { ...rest, cuts: [kind, ...rest.cuts] }
  }
  const hidden = record.findIndex(({ body, standIn }) => body === null && standIn !== undefined)
  if (hidden >= 0) return cutAt(hidden, 'guest-record')
  const rounds = roundsOf(knownEvents(record))
  const indexOf = (round: Round | undefined): number => record.findIndex(({ id }) => id === round?.id)
  const voted = baseOf(rounds[0])
  if (voted !== undefined && !context.isAdopted(voted)) return cutAt(indexOf(rounds[0]), 'no-original')
  const round = currentRound(rounds)
  const canonical = round && findFrozen(round.fingerprint, doc, copies)
  if (round !== null && canonical === null) return cutAt(indexOf(round), 'no-frozen-text')
  const base = rounds.length > 0 ? voted : copies.find(({ row }) => row?.amends)?.row?.amends
  const isLinked = base !== undefined && context.isAdopted(base)
  const cuts: CutKind[] = base === undefined || isLinked ? [] : ['no-original']
  return { kept: record, amends: isLinked ? base : null, canonical, cuts }
}

export function recoverPlan(id: PlanId, copies: readonly Copy[], context: Context): RecoveredPlan {
  const doc = syncedText(copies)
  const common = commonRecord(copies)
  const { kept, amends, canonical, cuts } = keepRebuildable(common.events, doc, copies, context)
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
