import type { Plan } from '#shared/plan/plan.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { bodyInName, isAssociation, ruleFor, usualBody } from '#shared/record/adoption/bodies.ts'
import { type MeetingBody, MeetingDetails } from '#shared/record/adoption/events.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { isWithin, plannedMeetingDates } from '#shared/record/dates.ts'
import { canonical } from '#shared/record/journal.ts'
import { detailsOfTerms, methodOf, NO_DETAILS } from '#shared/record/meeting.ts'
import { meetingDateFault } from '#shared/record/meetingDates.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { today } from '../../../lib/dates.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'

export type DetailChanges = Partial<MeetingDetails>
export type DetailsProps = {
  details: MeetingDetails
  onChange: (changes: Omit<DetailChanges, 'method'>) => void
}

/** What a meeting takes over from an earlier one. A rule that was only derived is derived again. */
export function detailsAfter(round: Round): DetailChanges {
  const { rule, ...details } = detailsOfTerms(round)
  const method = methodOf(round)
  const isDerived = canonical(rule) === canonical(ruleFor({ body: details.body, rule: null }, method))
  return { ...details, method, rule: isDerived ? null : rule }
}

/** What a new plan in this language takes over from the meeting that adopted another plan. */
export function detailsForNewPlan(details: DetailChanges, lang: Plan['lang']): DetailChanges | undefined {
  if (lang !== 'en' && isAssociation(details.body)) return undefined
  // A committee that kept the default meeting and rule gets the default of this plan's language.
  const body = details.body === 'committee' && details.rule === null ? usualBody(lang) : details.body
  // A roll may not last from one plan to the next.
  return { ...details, ...(body && { body }), ...(details.voters && { voters: null, eligible: null }) }
}

/** The typed details. Until they name a body, the plan's last round or an `earlier` meeting fills them in. */
export function plannedDetails(
  { meeting, rounds }: Pick<PlanState, 'meeting' | 'rounds'>,
  earlier: DetailChanges | undefined,
  lang: Plan['lang'],
): MeetingDetails {
  const last = rounds.at(-1)
  const inherited = last ? detailsAfter(last) : earlier
  return { ...NO_DETAILS, body: usualBody(lang), ...(meeting.body === undefined && inherited), ...meeting }
}

/** Another body has its own roll, rule, name and signatory. A typed name stays only if it names that body. */
export const changeBody = ({ name }: MeetingDetails, body: MeetingBody): Omit<DetailChanges, 'method'> => ({
  body,
  name: bodyInName(name) === body ? name : '',
  signatory: '',
  rule: null,
  eligible: null,
  voters: null,
})

const TYPED = ['name', 'time', 'place', 'presider', 'recorder', 'contact', 'signatory', 'requests'] as const
const KEYS = MeetingDetails.keyof().options

/** The valid ones among `wanted` that differ from what is `stored`. */
export function changedDetails(stored: DetailChanges, wanted: DetailChanges): DetailChanges {
  const before = { ...NO_DETAILS, ...stored }
  const entries = KEYS.flatMap((key) => {
    const { success, data } = MeetingDetails.shape[key].safeParse(wanted[key])
    // The default body is a choice too: it overrides that of an earlier meeting.
    const isNew =
      key === 'body' ? data !== stored.body : success && canonical(data) !== canonical(before[key])
    return success && isNew ? [[key, data] as const] : []
  })
  return Object.fromEntries(entries)
}

/** What is typed, and not chosen, among the details. */
export const wordsOfDetails = (details: DetailChanges): string =>
  joinWords(...TYPED.map((key) => details[key]), ...(details.observers ?? []))

/** Why the record would refuse the dates among these details, or null. */
export function dateFaultOf(journal: Journal, wanted: DetailChanges): RefusalCode | null {
  const state = journal.state.get()
  const details = changedDetails(state.meeting, wanted)
  return meetingDateFault(state, { kind: 'meeting-planned', details }, Date.now())
}

/** Puts the details into the record. Works offline. */
export function rememberDetails(journal: Journal, wanted: DetailChanges): void {
  // A form that is closed on a half-typed or impossible date keeps its other details.
  const isPossible = !wanted.date || isWithin(wanted.date, plannedMeetingDates(today()).possible)
  const { date: _date, ...undated } = wanted
  const details = changedDetails(
    journal.state.get().meeting,
    isPossible && !dateFaultOf(journal, wanted) ? wanted : undated,
  )
  if (Object.keys(details).length > 0) journal.propose({ kind: 'meeting-planned', details })
}
