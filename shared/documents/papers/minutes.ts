/** 会议记录. Before the vote it is a form to complete by pen. */
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedBlock, RenderedTable, TextBlock } from '#shared/reading/render/tree.ts'
import { VoteChoice } from '#shared/record/adoption/events.ts'
import { CORRECTION_WORDS, reopeningLine } from '#shared/record/adoption/explainCorrections.ts'
import { roundResult } from '#shared/record/adoption/rounds.ts'
import { hasNamedVotes } from '#shared/record/meeting.ts'
import { wasOnline } from '#shared/record/meeting.ts'
import { closingNotes } from '../export/adoption.ts'
import {
  cell,
  closeSet,
  field,
  flush,
  grid,
  keptWithNext,
  label,
  numbered,
  type Paper,
  prose,
  sections,
  title,
} from './blocks.ts'
import type { Facts } from './facts.ts'
import { MINUTES_WORDS, type MinutesWords, ONLINE_WORDS } from './minutesWords.ts'
import { PEN_BLANK } from './words.ts'

const RULED_LINE = '_'.repeat(50)
const SIGNATURE_LINE = '_'.repeat(10)
const DISCUSSION_LINES = 4

/** The voters of a closed named vote, by their choice. Those who did not vote have none. */
function namesBy(
  { meeting: { round } }: Facts,
  matches: (choice: VoteChoice | undefined) => boolean,
  mark = '',
): string[] {
  return (round?.roster ?? []).flatMap(({ id, name }) => {
    const vote = id === null ? undefined : round?.votes.get(id)
    return matches(vote?.choice) ? name + (vote?.byTelephone ? mark : '') : []
  })
}

const wordsFor = (facts: Facts): MinutesWords => ({
  ...MINUTES_WORDS[facts.lang],
  ...(wasOnline(facts.meeting) && ONLINE_WORDS[facts.lang]),
})

/** The presider and the recorder were in the room, whether or not they voted. */
function withOfficers(facts: Facts, names: readonly string[]): string[] {
  const { meeting, words, lang } = facts
  if (wasOnline(facts.meeting)) return [...names]
  const officers = (['presider', 'recorder'] as const).flatMap((role) => {
    const name = meeting[role]
    const isListed = name === '' || names.includes(name) || meeting.observers.includes(name)
    return isListed ? [] : name + words.aside(MINUTES_WORDS[lang][role])
  })
  return [...names, ...officers]
}

/** A tally gives only the number present, so it names people only if everyone came. */
function presence(facts: Facts): { present: string; absent: string } {
  const { words, figures, roll } = facts
  const own = wordsFor(facts)
  const list = (names: readonly string[]): string => names.join(words.separator) || own.nobody
  if (hasNamedVotes(facts.meeting)) {
    const unlisted = facts.meeting.round?.unlisted
    return {
      present: list(withOfficers(facts, namesBy(facts, Boolean))),
      absent: list([...namesBy(facts, (choice) => !choice), ...(unlisted ? [own.unlisted(unlisted)] : [])]),
    }
  }
  const { eligible, present } = figures
  if (typeof eligible === 'string' || typeof present === 'string') return { present: '', absent: '' }
  if (present < eligible) return { present: own.people(present), absent: own.people(eligible - present) }
  return {
    present: roll.length === present ? list(withOfficers(facts, roll)) : own.people(present),
    absent: own.nobody,
  }
}

const wide = (name: string, text: string) => [label(name), cell(text, 'left', 3)]

function details(facts: Facts): RenderedTable {
  const { words, meeting } = facts
  const own = wordsFor(facts)
  const { present, absent } = presence(facts)
  return grid(
    [
      wide(words.time, facts.time),
      wasOnline(facts.meeting) ? wide(own.method, words.methods.named) : wide(words.place, meeting.place),
      [
        label(own.presider),
        cell(meeting.presider, 'left'),
        label(own.recorder),
        cell(meeting.recorder, 'left'),
      ],
      // A withdrawn vote has no count of who took part.
      ...(meeting.round?.status === 'withdrawn'
        ? []
        : [
            wide(own.present, present),
            wide(meeting.round?.method === 'named' ? own.notVoted : own.absent, absent),
          ]),
      ...(wasOnline(facts.meeting) && meeting.observers.length === 0
        ? []
        : [wide(words.observers, meeting.observers.join(words.separator))]),
    ],
    { widths: facts.lang === 'en' ? [2, 3, 2, 3] : [2, 4, 2, 4], rowHeight: 8 },
  )
}

function discussion(facts: Facts): RenderedBlock[] {
  const { report, meeting } = facts
  const own = wordsFor(facts)
  const end = meeting.round?.end
  const said = end?.date ? [end.reason] : Array<string>(end ? 0 : DISCUSSION_LINES).fill(RULED_LINE)
  if (report === null && !said.some(Boolean)) return wasOnline(facts.meeting) ? [] : prose(RULED_LINE)
  return [
    ...prose(report !== null && (facts.isConsulted ? own.consulted : '') + report.total),
    ...numbered(facts, report?.entries.map(own.entry) ?? []),
    ...prose(!end && !wasOnline(facts.meeting) && own.remarks, ...said),
  ]
}

function tellersOf({ meeting: { round } }: Facts): string[] {
  return [...new Set([...(round?.tellers.map(({ name }) => name) ?? []), ...(round?.tally?.signedBy ?? [])])]
}

function vote(facts: Facts): TextBlock[] {
  const { words, figures, meeting } = facts
  const own = wordsFor(facts)
  if (meeting.round?.status === 'withdrawn') return prose(own.withdrawn(meeting.round.end?.reason ?? ''))
  const list = (name: string, people: readonly string[]): string | false =>
    people.length > 0 && field(facts, name, people.join(words.separator))
  return prose(
    own.held(facts, words.headcount(figures, facts.voters)),
    own.rule(facts),
    own.result(words.votes(figures)),
    ...(hasNamedVotes(facts.meeting) ? VoteChoice.options : []).map((choice) =>
      list(
        words.choices[choice],
        namesBy(facts, (one) => one === choice, own.byTelephone),
      ),
    ),
    list(own.tellers, tellersOf(facts)),
  )
}

function decision(facts: Facts): string {
  const { round } = facts.meeting
  const { outcomes } = wordsFor(facts)
  if (!round || round.status === 'open') return PEN_BLANK.repeat(5)
  if (round.status !== 'void') return outcomes[round.status](facts)
  return `${CORRECTION_WORDS[facts.lang].voided}\n${outcomes[roundResult(round).outcome](facts)}`
}

export function minutes(facts: Facts): Paper {
  const { meeting } = facts
  const { round } = meeting
  const own = wordsFor(facts)
  const hasTellers = tellersOf(facts).length > 0 || (meeting.rule.secret && meeting.method !== null)
  const line = (role: string): string => own.signedBy(role) + facts.words.colon + SIGNATURE_LINE
  const signatures = [
    flush(`${line(own.presider)}　${line(own.recorder)}`, { before: 0.8, keepNext: hasTellers }),
    ...(hasTellers ? [flush(line(own.tellers), { before: 0.5 })] : []),
  ]
  const reopenings = facts.reopenings?.map((one) => reopeningLine(one, facts.lang, facts.locale)) ?? []
  const parts: [string, RenderedBlock[]][] = [
    [own.motion, prose(own.agenda(facts))],
    [own.discussion, discussion(facts)],
    // A tally and the decision stay on the page that is signed. Moving a list of voters there would leave a gap.
    [own.vote, hasNamedVotes(facts.meeting) ? vote(facts) : keptWithNext(vote(facts))],
    [own.decision, keptWithNext(prose(decision(facts)))],
  ]
  const [motion, ...rest] = sections(facts, ...parts.filter(([, blocks]) => blocks.length > 0))
  const body = [...(motion ? [laidOut(motion, { before: 0.5 })] : []), ...rest, ...signatures]
  return {
    footer: facts.codeLine,
    blocks: [
      laidOut(title(...own.title(facts.name)), { after: 0.8 }),
      details(facts),
      // A pen needs the wider lines.
      ...(round?.end ? closeSet(body) : body),
      ...closingNotes([...facts.corrections, ...reopenings]),
    ],
  }
}
