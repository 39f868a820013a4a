/** What follows from the body that meets: its roll, rule, name and signatory. */
import type { UserId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Role } from '../roles.ts'
import {
  ASSOCIATION_BODIES,
  type MeetingBody,
  type MeetingDetails,
  type MeetingMethod,
  type RoundTerms,
} from './events.ts'
import { type PresetId, presetOf, PRESETS } from './presets.ts'
import type { VotingRule } from './rule.ts'

type Lang = Plan['lang']

export const BODY_NAMES: Record<Lang, Record<MeetingBody, string>> = {
  'zh-Hans': {
    committee: '委员会',
    members: '会员大会',
    teachers: '教代会',
    workers: '职代会',
    'committee-meeting': '委员会会议',
    'general-meeting': '全体会议',
  },
  'zh-Hant': {
    committee: '委員會',
    members: '會員大會',
    teachers: '教代會',
    workers: '職代會',
    'committee-meeting': '委員會會議',
    'general-meeting': '全體會議',
  },
  en: {
    committee: 'Committee',
    members: 'Members’ meeting',
    teachers: 'Staff congress',
    workers: 'Workers’ congress',
    'committee-meeting': 'Committee meeting',
    'general-meeting': 'General meeting',
  },
}

export const isAssociation = (body: string | undefined): boolean =>
  ASSOCIATION_BODIES.some((one) => one === body)

/** Whether the committee meets alone, and not a larger body. */
export const isCommittee = (body: MeetingBody): boolean =>
  body === 'committee' || body === 'committee-meeting'

/** The meeting that the screen proposes for a plan in this language. */
export const usualBody = (lang: Lang): MeetingBody => (lang === 'en' ? 'committee-meeting' : 'committee')

/** A congress belongs to the employer, so its name leaves out the union. */
const MEETING_NAMES: Record<Lang, (union: string, employer: string) => Record<MeetingBody, string>> = {
  'zh-Hans': (union, employer) => ({
    committee: `${union}委员会会议`,
    members: `${union}会员大会`,
    teachers: `${employer}教职工代表大会`,
    workers: `${employer}职工代表大会`,
    'committee-meeting': `${union}委员会会议`,
    'general-meeting': `${union}全体会议`,
  }),
  'zh-Hant': (union, employer) => ({
    committee: `${union}委員會會議`,
    members: `${union}會員大會`,
    teachers: `${employer}教職工代表大會`,
    workers: `${employer}職工代表大會`,
    'committee-meeting': `${union}委員會會議`,
    'general-meeting': `${union}全體會議`,
  }),
  en: (union, employer) => ({
    committee: `Meeting of ${union}`,
    members: `Members’ meeting of ${union}`,
    teachers: `Staff congress of ${employer}`,
    workers: `Workers’ congress of ${employer}`,
    'committee-meeting': `${union}${/\bcommittee$/iu.test(union) ? '' : ' committee'} meeting`,
    'general-meeting': `${union} general meeting`,
  }),
}

type Named = Pick<MeetingDetails, 'body' | 'name'>

/** 某某小学, for 某某小学工会委员会. */
export const employerOf = (committee: string): string =>
  committee
    .replace(/委[员員][会會]$/u, '')
    .replace(/(?:[总總分]?工[会會](?:联合会|聯合會|工作)?|\s+(?:trade )?union(?: committee)?)$/iu, '')

/** The typed name, or one made from the committee's. */
export function meetingName({ body, name }: Named, committee: string, lang: Lang): string {
  const union = committee.replace(/委[员員][会會]$/u, '')
  return name || MEETING_NAMES[lang](union, employerOf(committee))[body]
}

const OCCASION = /\b(?:meeting|congress|conference|assembly|session|[AES]GM)\b/iu
const DEFAULT_NAME = /^(?:Meeting|Members’ meeting|(?:Staff|Workers’) congress) of /u

/** A meeting's name inside an English sentence: the meeting of Oakfield PTA, the AGM. */
export const theMeeting = (name: string): string =>
  OCCASION.test(name)
    ? `the ${name.replace(/^the /iu, '').replace(DEFAULT_NAME, (words) => words.toLowerCase())}`
    : `the meeting of ${name}`

/** A plan is adopted at a meeting, but by a committee. */
export const adoptedBy = (name: string): string =>
  OCCASION.test(name) ? `at ${theMeeting(name)}` : `by ${name}`

/** Who signs the resolution: a committee or an association in its own name, and another body in its meeting's. */
export const signatoryOf = (
  meeting: Named & Pick<MeetingDetails, 'signatory'>,
  committee: string,
  lang: Lang,
): string =>
  meeting.signatory ||
  (isCommittee(meeting.body) || isAssociation(meeting.body)
    ? committee
    : meetingName(meeting, committee, lang))

const BODY_PRESETS: Record<MeetingBody, PresetId> = {
  committee: 'committee',
  members: 'school',
  teachers: 'school',
  workers: 'congress',
  'committee-meeting': 'votes-cast',
  'general-meeting': 'votes-cast',
}

/** Votes in the app are named and paper ballots are secret, whatever the preset says. */
export function ruleFor(
  meeting: Pick<MeetingDetails, 'body' | 'rule'>,
  method: MeetingMethod | null,
): VotingRule {
  const rule = meeting.rule ?? PRESETS[BODY_PRESETS[meeting.body]].rule
  if (method === 'named') return { ...rule, secret: false }
  return method === 'paper' && meeting.rule === null ? { ...rule, secret: true } : rule
}

const NAMES_OF_BODIES: readonly [MeetingBody, RegExp][] = [
  ['teachers', /教代[会會]|教[职職][工员員]+(?:代表)?大[会會]|staff congress/iu],
  ['workers', /[职職]代[会會]|[职職]工(?:代表)?大[会會]|workers.? congress/iu],
  ['members', /工代[会會]|[会會][员員](?:代表)?大[会會]|members.? meeting/iu],
  ['general-meeting', /general meeting|\b[AES]GM\b/iu],
]

export const bodyInName = (name: string): MeetingBody | undefined =>
  NAMES_OF_BODIES.find(([, pattern]) => pattern.test(name))?.[0]

/** A motion may name no body. The meeting's name then tells, or else its rule. */
export function bodyOf({ body, meeting, rule }: RoundTerms): MeetingBody {
  const named = bodyInName(meeting)
  // An association's meeting has papers of its own, so it must be named as the body.
  const known = isAssociation(named) ? undefined : named
  return body ?? known ?? (presetOf(rule)?.startsWith('congress') ? 'workers' : 'committee')
}

const VOTING_ROLES: Record<MeetingBody, readonly Role[]> = {
  committee: ['chair', 'member'],
  members: ['chair', 'member', 'delegate', 'reader'],
  teachers: ['chair', 'member', 'delegate'],
  workers: ['chair', 'member', 'delegate'],
  'committee-meeting': ['chair', 'member'],
  'general-meeting': ['chair', 'member', 'delegate', 'reader'],
}

/** `guest` marks someone whom only a consultation's link admitted. */
export type PossibleVoter = { id: UserId; role: Role; guest?: boolean | undefined }

const rankOf = ({ role }: PossibleVoter): number => (role === 'chair' ? 0 : role === 'member' ? 1 : 2)

/** Those who vote, officers first: the people whom the chair ticked, or else the body's own. */
export function rollOf<Person extends PossibleVoter>(
  { body, voters }: Pick<MeetingDetails, 'body' | 'voters'>,
  members: readonly Person[],
): Person[] {
  const ticked = voters && new Set(voters)
  const belongs = ({ role, guest }: Person): boolean => guest !== true && VOTING_ROLES[body].includes(role)
  return members
    .filter((person) => ticked?.has(person.id) ?? belongs(person))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
}
