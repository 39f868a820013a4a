/** The last look before locking (定稿前检查): what should not pass into the adopted text unseen. */
import type * as Y from 'yjs'
import type { Finding, FindingKind } from '#shared/plan/check/check.ts'
import { maskedYearIn } from '#shared/plan/check/maskedYear.ts'
import { checkText } from '#shared/questions/checkText.ts'
import { type TwoTotals, twoTotalsOf } from '#shared/questions/twoTotals.ts'
import {
  listPlaces,
  type Overspending,
  type PlaceToCheck,
  placesToCheck,
} from '#shared/questions/placesToCheck.ts'
import type { Question } from '#shared/questions/question.ts'
import {
  FAMILIES,
  type ProofPlace,
  type ProofFinding,
  type ProofKind,
} from '#shared/reading/proofreading/finding.ts'
import type { Contradiction } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import type { Reading } from '#shared/reading/reader/entries.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { rowOffers } from '#shared/reading/table/rowOffers.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { unanswered, withoutInternal } from '#shared/record/consultation/progress.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads, type Thread } from '#shared/record/threads.ts'
import { placeOfWarning } from '#shared/text/factWarnings.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { openWarnings } from '../polish/check.ts'
import { type Disagreement, disagreements } from './disagreements.ts'
import { offeredOwners, type OwnerOffer } from './offeredOwners.ts'
import { signingDateMismatch } from './signingDate.ts'
import { type UnchangedPassage, unchangedPassages } from './unchangedPassages.ts'
import { unsaidCorrections } from './unsaidCorrections.ts'

export type TextReview = {
  overspending: Overspending | null
  /** They refuse the freeze. */
  twoTotals: TwoTotals | null
  questions: readonly Question[]
  /** The rows of the task table that have no owner. */
  unowned: readonly TaskRow[]
  offers: readonly OwnerOffer[]
  /** What typed paragraphs only offer as goals or tasks. The annex will lack them. */
  offeredRows: readonly Reading[]
  /** The warnings of a polished version that nobody has settled, each with a block to go to. */
  unsettled: readonly Pick<ProofPlace, 'block' | 'text'>[]
  clutter: readonly ProofPlace[]
  /** Line breaks inside sentences. */
  splits: ProofFinding | undefined
  /** Placeholders and masked years. */
  blanks: readonly Pick<ProofPlace, 'block' | 'text'>[]
  signingDate: Required<ProofPlace> | null
  /** The plan's last month, if the meeting is later. */
  endedIn: string | null
  /** Sentences that state another value than their entry has. */
  contradictions: readonly Contradiction[]
  /** What may be untrue, such as a wrong total or a day that does not exist. */
  facts: readonly (Finding | ProofFinding)[]
  /** All that 检查 lists for the text, and those of them that no row names. */
  toCheck: readonly PlaceToCheck[]
  others: TextReview['toCheck']
  isSummary: boolean
  /** The text as it would be adopted. */
  frozen: FrozenPlan
}

const OWN_ROW: ReadonlySet<string> = new Set([
  'clutter',
  'split-sentence',
  'placeholder',
  'masked-year',
  'overspent',
  'no-title',
  'contradiction',
])

const FACTS: ReadonlySet<string> = new Set<FindingKind | ProofKind>([
  'total',
  'no-such-day',
  'weekday',
  ...FAMILIES.outdated,
  'stale-year',
  'carried-over',
  'fix-unsaid',
  'month-outside',
  'festival-month',
  'month-differs',
  'figure-differs',
  'pending',
])

const hasRow = ({ kind }: { kind: string }): boolean => OWN_ROW.has(kind) || FACTS.has(kind)

/** `meetingDate` is an ISO date, and `members` are people's names. */
export function reviewText(doc: Y.Doc, meetingDate: string, members: readonly string[] = []): TextReview {
  const frozen = frozenPlanOf(doc)
  const stored = blocksOfDoc(doc)
  const { blocks } = stored
  // The frozen plan's offsets are in the whole text, and the checks need them in the block.
  const { reading, plan, front, contradictions, findings: checked, proofs } = checkText(stored, doc, members)
  const table = taskTableOf(plan, withoutStruck(blocks))
  const places = placesToCheck({ plan, blocks, front }, [...contradictions, ...checked], proofs, table)
  // The annex prints corrections, so there only a sentence can disagree with one.
  const findings = [...checked, ...(front.fields === 'annex' ? [] : unsaidCorrections(plan, blocks))]
  const placesOf = (kind: string): ProofPlace[] =>
    proofs.flatMap((one) => (one.kind === kind ? one.places : []))
  const signingDate = signingDateMismatch(plan, blocks, meetingDate)
  const maskedYears = findings.flatMap(({ kind, block, quote }) =>
    kind === 'masked-year' ? [{ block, text: maskedYearIn(quote)?.quote ?? quote }] : [],
  )
  const { to } = plan.period
  const isElsewhere = ({ block }: Pick<ProofPlace, 'block'>): boolean => block !== signingDate?.block
  return {
    overspending: front.summary ? null : places.overspending,
    twoTotals: twoTotalsOf(reading),
    questions: places.questions,
    unowned: front.summary ? [] : table.rows.filter(({ entry }) => entry.owners.length === 0),
    offers: offeredOwners(reading, members, table.rows),
    offeredRows: reading.text.blocks.flatMap((block) => rowOffers(reading, block)),
    unsettled: openWarnings(doc).flatMap((warning) => placeOfWarning(warning, blocks) ?? []),
    clutter: placesOf('clutter'),
    splits: proofs.find(({ kind }) => kind === 'split-sentence'),
    blanks: [...placesOf('placeholder'), ...maskedYears].filter(isElsewhere),
    signingDate,
    endedIn: !front.summary && to !== null && to < meetingDate.slice(0, 7) ? to : null,
    contradictions,
    facts: [...places.proofs, ...findings].filter(
      (one) => FACTS.has(one.kind) && (isElsewhere(one) || one.kind === 'no-such-day'),
    ),
    toCheck: listPlaces(places),
    others: [...places.findings, ...places.proofs].filter((one) => !hasRow(one) && isElsewhere(one)),
    isSummary: front.summary !== undefined,
    frozen,
  }
}

export type RecordReview = {
  /** These two refuse the freeze. */
  unanswered: number
  conflicts: number
  answered: number
  /** Open internal threads, which refuse nothing. */
  internal: readonly Thread[]
  unchanged: readonly UnchangedPassage[]
  disagreements: readonly Disagreement[]
  /** The last day of a consultation that is still open: an ISO date, or null if it has none. */
  openConsultation: { until: string | null } | null
}

export function reviewRecord(doc: Y.Doc, state: PlanState, now: number): RecordReview {
  const threads = listThreads(state.threads)
  const { deadline, answers } = state.consultation
  const open = unanswered(threads).length
  const isOpen = state.stage === 'consultation' && now < (deadline?.closesAt ?? Infinity)
  return {
    unanswered: open,
    conflicts: state.conflicts.size,
    answered: withoutInternal(threads).length - open,
    internal: threads.filter(({ internal, resolved }) => internal && !resolved),
    unchanged: unchangedPassages(doc, threads, answers),
    disagreements: disagreements(doc, threads, answers),
    openConsultation: isOpen ? { until: deadline?.date ?? null } : null,
  }
}
