import { weekdayOf } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { employerOf, meetingName, signatoryOf } from '#shared/record/adoption/bodies.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import type { Reopening } from '#shared/record/adoption/corrections.ts'
import { explainMajority, explainQuorum, explainUncounted } from '#shared/record/adoption/explain.ts'
import { correctionLines } from '#shared/record/adoption/explainCorrections.ts'
import { countOf } from '#shared/record/adoption/rounds.ts'
import { hasOnlyShares } from '#shared/record/adoption/rule.ts'
import type { Meeting } from '#shared/record/meeting.ts'
import { codeLine } from '../export/adoption.ts'
import type { ConsultationReport } from '../export/discussion.ts'
import { PEN_BLANK, type VoteFigures, SHORT_BLANK, PAPER_WORDS } from './words.ts'

/** What the papers of one meeting are written from. */
export type PaperSource = Pick<RenderedDocument, 'lang' | 'title'> & {
  /** The region of English dates. */
  locale?: string | undefined
  committee: string
  meeting: Meeting
  /** The voters' names, if they are known. */
  roll: readonly string[]
  fingerprint: string
  isAmendment: boolean
  /** Null if there was no consultation and no comment. */
  report: ConsultationReport | null
  /** Comments can also come without a consultation. */
  isConsulted?: boolean
  reopenings?: readonly Reopening[]
}

/** The same as it is printed, with a blank for each unknown. */
export type Facts = PaperSource & {
  words: (typeof PAPER_WORDS)['en']
  /** The plan's title in quotation marks, as adopted and as put to the meeting. */
  plan: string
  draft: string
  name: string
  signatory: string
  date: string
  /** The date with its weekday and hour. */
  time: string
  /** 委员, 会员 or 代表. */
  voters: string
  /** Null for a show of hands, or while it is not chosen. */
  method: string | null
  rule: string
  /** The rule again, for the papers besides the minutes, if it is the committee's own and not one of shares. */
  ownRule: string | false
  figures: VoteFigures
  codeLine: string
  /** What was first recorded of the meeting, and why it was changed. */
  corrections: string[]
}

const UNION = /^工[会會]/u
const WITHOUT_OWNER =
  /^(?:第|[\d一二三四五六七八九十]+[年届屆]|工[会會代]|委[员員][会會]|[会會][员員]|教[职職代]|[职職][工代]|全[体體])/u

/** A paper travels alone, so a name such as 第三次会议 gets its organisation. */
function fullName({ meeting, committee, lang }: PaperSource): string {
  const name = meetingName(meeting, committee, lang)
  const employer = employerOf(committee)
  if (!WITHOUT_OWNER.test(name) || name.includes(employer)) return name
  const isCongress = meeting.body === 'teachers' || meeting.body === 'workers'
  const namesUnion = UNION.test(name) || /[届屆]工[会會]/u.test(name)
  return (isCongress || namesUnion ? employer : committee.replace(/委[员員][会會]$/u, '')) + name
}

function figuresOf({ meeting: { round, eligible, rule, voters }, roll }: PaperSource): VoteFigures {
  if (round?.end?.date) return countOf(round)
  const blank = SHORT_BLANK
  // The number of accounts says nothing of the size of the body.
  const known = eligible ?? ((voters !== null && roll.length) || blank)
  return {
    eligible: known,
    present: blank,
    yes: blank,
    no: blank,
    abstain: blank,
    invalid: rule.secret ? blank : 0,
  }
}

function methodOf({ meeting: { method, rule }, lang }: PaperSource): string | null {
  if (method === 'named') return PAPER_WORDS[lang].methods.named
  return method !== null && rule.secret ? PAPER_WORDS[lang].methods.secret : null
}

function ruleOf({ meeting: { rule, body }, lang }: PaperSource): string {
  const words = PAPER_WORDS[lang]
  const { people } = rule.attendance
  const quorum =
    people === undefined
      ? explainQuorum(rule, lang, 'eligible')
      : words.people(people ?? SHORT_BLANK, words.voters[body])
  return words.rule(quorum, explainMajority(rule, lang)) + explainUncounted(rule, lang)
}

export function paperFactsOf(source: PaperSource): Facts {
  const { lang, locale, meeting, committee, isAmendment } = source
  const words = PAPER_WORDS[lang]
  const title = source.title?.replace(/\s*[（(](?:(?:修[订訂])?草案|draft)[）)]$/iu, '') ?? PEN_BLANK
  const name = fullName(source)
  const rule = ruleOf(source)
  const date = meeting.date ? formatDate(meeting.date, lang, locale) : words.blankDate
  const weekday = meeting.date ? words.weekday(weekdayOf(parseDate(meeting.date))) : ''
  return {
    ...source,
    words,
    plan: words.quote(title),
    draft: words.quote(title + words.aside(isAmendment ? words.draftAmendment : words.draft)),
    name,
    signatory: signatoryOf({ ...meeting, name }, committee, lang),
    date,
    time: words.when(date, weekday, meeting.time),
    voters: words.voters[meeting.body],
    method: methodOf(source),
    rule,
    ownRule: !hasOnlyShares(meeting.rule) && rule,
    figures: figuresOf(source),
    codeLine: codeLine(checkCodeOf(source.fingerprint), lang),
    corrections: correctionLines(meeting.round ?? {}, lang, locale),
  }
}
