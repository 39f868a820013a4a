import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { yearsBehind } from '#shared/plan/calendar/outdated.ts'
import type { Period } from '#shared/plan/plan.ts'
import type { Actor } from './adoption/decide.ts'
import { currentRound, meetingRecordOf, type Round, stuckTellers } from './adoption/rounds.ts'
import { roleIn, wasConsulted } from './consultation.ts'
import { unanswered } from './consultation/progress.ts'
import { mayComment, mayWrite } from './permissions.ts'
import { acceptsObjections, unansweredObjections } from './publicity.ts'
import type { Stage } from './roles.ts'
import { Phase, type Standing, type StandingStatus, type StepName } from './standing.ts'
import type { PlanState } from './subjects.ts'
import { listThreads } from './threads.ts'
import { isAdopted } from './visibility.ts'

/** 公示 is optional: this long after adoption, it is no longer the next step. */
const PUBLISH_WITHIN_MS = 30 * DAY_MS

/** What the record does not hold. Each fact is optional. */
export type PlanFacts = {
  isEmpty?: boolean
  isSummary?: boolean
  isAmendment?: boolean
  /** Drafted again after a void adoption. */
  isRedraft?: boolean
  /** The stage of this plan's amendment. */
  amendment?: Stage | undefined
  /** Those who are asked in a consultation. */
  audience?: readonly UserId[] | undefined
  period?: Pick<Period, 'from' | 'to'>
  /** The person's current month, as YYYY-MM. */
  month?: string
}

type Person = Omit<Actor, 'at'>
type Context = PlanFacts & Person & { state: PlanState; now: number; isChair: boolean; isWriter: boolean }
type Steps = readonly (StepName | false)[]

/** The first available step of `next` leads. No step is offered twice. */
type Offer = {
  phase: Phase
  status: StandingStatus
  waiting?: number
  next: Steps
  beside?: Steps
  more?: Steps
}

const toAnswer = ({ state, isWriter }: Context): number =>
  isWriter ? unanswered(listThreads(state.threads)).length : 0

/** The last month of an old plan, which was brought in as a model for the next. */
function outdatedSince({ period, month, isSummary, isAmendment }: Context): string | null {
  return period && month && !isSummary && !isAmendment && yearsBehind(period, month) > 0 ? period.to : null
}

function draft(context: Context): Offer {
  const { state, role, isChair, isWriter, isEmpty, isSummary } = context
  if (isEmpty)
    return {
      phase: 'draft',
      status: { kind: 'empty' },
      next: [isWriter && 'import'],
      more: isChair ? ['consult', 'submit', 'record'] : [],
    }
  const last = state.rounds.at(-1)
  const waiting = toAnswer(context)
  const wasHeard = last !== undefined || wasConsulted(state.consultation)
  const lastMonth = isWriter && !wasHeard && !context.isRedraft ? outdatedSince(context) : null
  const more: Steps = [isChair && 'consult', waiting > 0 && 'answer', isChair && 'meeting']
  if (lastMonth !== null)
    return {
      phase: 'draft',
      status: { kind: 'outdated', lastMonth },
      waiting,
      next: ['nextYear'],
      beside: isChair ? ['consult', 'submit', 'record'] : [],
      more,
    }
  const fresh = context.isAmendment ? 'amending' : 'drafting'
  const undecided = last?.status === 'withdrawn' ? 'withdrawn' : 'failed'
  return {
    phase: 'draft',
    status: { kind: last !== undefined ? undecided : wasHeard ? 'consulted' : fresh },
    waiting,
    next: [
      wasHeard && waiting > 0 && 'answer',
      isChair && (wasHeard || isSummary ? 'submit' : 'consult'),
      !isWriter && mayComment(role, 'draft') && 'comment',
    ],
    beside: [isChair && 'submit', isChair && 'record'],
    more,
  }
}

function consultation(context: Context): Offer {
  const { state, user, role, now, isChair, isWriter, audience } = context
  const { deadline, readers, noComment } = state.consultation
  const isOver = now >= (deadline?.closesAt ?? Infinity)
  const read = audience?.filter((id) => readers.has(id)).length ?? readers.size
  // Until somebody else has joined, the group still needs its message.
  const isReadByAll = read > 1 && read === audience?.length
  const waiting = toAnswer(context)
  const isAsked = role === 'delegate' && !isOver
  const hasAgreed = noComment.has(user)
  const hasCommented =
    isAsked && listThreads(state.threads).some(({ author, resolved }) => author === user && !resolved)
  return {
    phase: 'consultation',
    status: {
      kind: 'consulting',
      deadline: deadline?.date ?? null,
      isOver,
      read: isWriter ? read : null,
      audience: audience?.length ?? null,
      ...(hasAgreed && { hasAgreed }),
    },
    waiting,
    next: [
      waiting > 0 && 'answer',
      isChair && (isOver || isReadByAll ? 'submit' : 'remind'),
      isAsked && 'comment',
    ],
    beside: [
      isChair && !isOver && !isReadByAll && 'remind',
      isChair && 'submit',
      isAsked && !hasAgreed && !hasCommented && 'agree',
    ],
    more: isChair ? ['record', 'meeting', 'remind', 'deadline'] : [],
  }
}

function ballot({ user, isChair, isWriter }: Context, round: Round): Offer {
  const { roster, votes, tally, tellers, eligible, closesAt, left } = round
  const isNamed = round.method === 'named'
  const mustVote = isNamed && roster.some(({ id }) => id === user) && !votes.has(user)
  const mustConfirm =
    tally !== null && tellers.some(({ id }) => id === user) && !tally.confirmedBy.includes(user)
  const mayPhone = roster.some(
    ({ id }) => id !== null && id !== user && !left.includes(id) && votes.get(id)?.byTelephone !== false,
  )
  const isStuck = stuckTellers(round).length > 0
  const closing = isChair && (isNamed ? 'announce' : 'tally')
  return {
    phase: 'ballot',
    // A guest gets neither the roster nor its votes.
    status: !isNamed
      ? { kind: isStuck ? 'teller-missing' : tally === null ? 'counting' : 'confirming' }
      : roster.length > 0
        ? { kind: 'voting', voted: votes.size, eligible, closesAt }
        : { kind: 'others-voting' },
    next: [
      mustVote && 'vote',
      mustConfirm && 'confirm',
      isChair && isStuck && 'teller',
      tally === null && closing,
    ],
    beside: [isChair && 'meeting', closing, !isChair && votes.has(user) && 'revote'],
    more: [
      votes.has(user) && 'revote',
      isChair && isNamed && mayPhone && 'telephone',
      isChair && 'withdraw',
      isWriter && 'materials',
    ],
  }
}

/** A plan that names no year is for the year of its adoption or, from November, for the next. */
const assumedLastMonth = (adoptedOn: string | null): string | null =>
  adoptedOn && `${Number(adoptedOn.slice(0, 4)) + (adoptedOn.slice(5) >= '11' ? 1 : 0)}-12`

function adopted(context: Context, { end }: Round): Offer {
  const { state, now, isChair, isWriter, isSummary, amendment, period, month } = context
  const { page, objections } = state.publicity
  const adoption: StandingStatus = { kind: 'adopted', date: end?.date ?? null }
  // The server has not accepted the adoption yet.
  if (end === null || end.at === null)
    return { phase: 'publicity', status: adoption, next: ['download'], more: [isWriter && 'materials'] }
  const isClosed = state.stage === 'closed'
  const isPublic = acceptsObjections(page, now)
  const waiting = isChair ? unansweredObjections(state.publicity).length : 0
  const mayReport = isWriter && !isSummary && !isClosed
  const more: Steps = [
    'download',
    isWriter && 'materials',
    isChair && page === null ? 'publish' : (page !== null || objections.size > 0) && 'notice',
    amendment !== undefined ? 'amendment' : isWriter && !isClosed && 'amend',
    !isSummary && isWriter && 'halfYear',
    mayReport && 'summary',
    isChair && isClosed && 'reopen',
  ]
  const answer = waiting > 0 && 'objections'
  const last = isSummary ? 'publicity' : isClosed ? 'closed' : 'in-force'
  const common = { phase: last, status: adoption, waiting, more } as const
  if (amendment !== undefined && isAdopted(amendment))
    return { ...common, status: { kind: 'superseded' }, next: [answer, 'amendment'] }
  const amending = amendment !== undefined && 'amendment'
  if (page !== null && isPublic)
    return {
      ...common,
      phase: 'publicity',
      status: { kind: 'published', closesAt: page.closesAt },
      next: [answer, isWriter ? 'materials' : 'download'],
      beside: [amending, isChair ? 'notice' : 'object'],
    }
  if (isClosed)
    return {
      ...common,
      status: { kind: 'closed' },
      next: [answer, isWriter ? 'nextYear' : 'download'],
      beside: ['summary'],
    }
  // The first report starts the year, also while it waits offline.
  const hasStarted = state.stage !== 'adopted' || state.progress.reports.size > 0
  if (page === null && now < end.at + PUBLISH_WITHIN_MS && !hasStarted)
    return {
      ...common,
      phase: 'publicity',
      next: [answer, isChair && 'publish', 'download'],
      beside: [amending, 'download'],
    }
  const lastMonth = period && (period.to ?? assumedLastMonth(end.date))
  const isEnding = lastMonth && month && lastMonth <= month
  return {
    ...common,
    next: [answer, mayReport && (isEnding ? 'summary' : 'progress'), 'download'],
    beside: [amending, mayReport && 'progress'],
  }
}

/** The text stays frozen, and the way on is a new draft of it. */
function voided({ state, isChair, isWriter, amendment }: Context): Offer {
  const { page, objections } = state.publicity
  const isClosed = state.stage === 'closed'
  const waiting = isChair ? unansweredObjections(state.publicity).length : 0
  return {
    phase: 'ballot',
    status: { kind: 'void' },
    waiting,
    next: [
      amendment !== undefined && 'newDraft',
      isWriter && !isClosed && 'redraft',
      isChair && isClosed && 'reopen',
    ],
    beside: [waiting > 0 && 'objections'],
    more: [isWriter && 'materials', (page !== null || objections.size > 0) && 'notice'],
  }
}

function offerOf(context: Context): Offer {
  const round = currentRound(context.state.rounds)
  if (round?.status === 'void') return voided(context)
  if (round !== null) return (round.status === 'open' ? ballot : adopted)(context, round)
  return (context.state.stage === 'consultation' ? consultation : draft)(context)
}

/** Where a plan stands, and what this person does next. */
export function nextStep(state: PlanState, person: Person, now: number, facts: PlanFacts = {}): Standing {
  const role = roleIn(state.consultation, person.user, person.role)
  const roles = { isChair: person.role === 'chair', isWriter: mayWrite(person.role, 'draft') }
  const {
    phase,
    status,
    waiting = 0,
    ...offer
  } = offerOf({ ...facts, ...person, ...roles, role, state, now })
  const next = offer.next.find((step) => step !== false) ?? null
  const offered = new Set([next])
  const rest = (steps: Steps = []): StepName[] =>
    steps.filter((step) => step !== false).filter((step) => !offered.has(step) && offered.add(step))
  const phases = Phase.options.slice(0, facts.isSummary ? Phase.options.indexOf('in-force') : undefined)
  const skipped = phases
    .slice(0, phases.indexOf(phase))
    .filter((one) =>
      one === 'consultation'
        ? !wasConsulted(state.consultation)
        : one === 'publicity' && !state.publicity.page,
    )
  const mayCorrect =
    roles.isChair && state.rounds.some((round) => meetingRecordOf(round) && round.end?.at !== null)
  const [beside, more] = [rest(offer.beside), rest([...(offer.more ?? []), mayCorrect && 'correct'])]
  return { phase, phases, skipped, status, waiting, next, beside, more }
}
