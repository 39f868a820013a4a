/** 决议. Before the vote it is the draft resolution, with blanks for the figures. */
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import { theMeeting } from '#shared/record/adoption/bodies.ts'
import { wasOnline } from '#shared/record/meeting.ts'
import { closingNotes } from '../export/adoption.ts'
import { type Paper, POINTS, prose, signed, title } from './blocks.ts'
import type { Facts } from './facts.ts'
import { breakTitle } from './title.ts'
import { inLanguages } from './words.ts'

/** Characters of the 题注 that fit a line. */
const NOTE_WIDTH = 30

const WORDS = inLanguages({
  'zh-Hans': {
    title: ({ plan, isAmendment }: Facts) => [isAmendment ? '关于修订' : '关于', `${plan}的决议`],
    note: ({ date, name }: Facts) => [`（${date}`, `${name}通过）`],
    met: ({ name, date, meeting: { place } }: Facts, headcount: string) =>
      `${name}于${date}${place && `在${place}`}召开，${headcount}。`,
    metOnline: ({ name, date, voters, figures }: Facts, _headcount: string) =>
      `${name}于${date}在线表决，应参加的${voters}${figures.eligible}人，实际参加${figures.present}人。`,
    voted: ({ method, draft }: Facts, votes: string) => `经对${draft}进行${method ?? ''}表决，${votes}。`,
    decided: ({ plan, isAmendment }: Facts) => `会议决定，通过${isAmendment ? '修订后的' : ''}${plan}。`,
  },
  'zh-Hant': {
    title: ({ plan, isAmendment }) => [isAmendment ? '關於修訂' : '關於', `${plan}的決議`],
    note: ({ date, name }) => [`（${date}`, `${name}通過）`],
    met: ({ name, date, meeting: { place } }, headcount) =>
      `${name}於${date}${place && `在${place}`}召開，${headcount}。`,
    metOnline: ({ name, date, voters, figures }) =>
      `${name}於${date}線上表決，應參加的${voters}${figures.eligible}人，實際參加${figures.present}人。`,
    voted: ({ method, draft }, votes) => `經對${draft}進行${method ?? ''}表決，${votes}。`,
    decided: ({ plan, isAmendment }) => `會議決定，通過${isAmendment ? '修訂後的' : ''}${plan}。`,
  },
  en: {
    title: ({ plan, isAmendment }) => [`Resolution on ${isAmendment ? 'amending ' : ''}${plan}`],
    note: ({ date }) => [`(Adopted on ${date})`],
    met: ({ name, date, meeting: { place } }, headcount) =>
      `${theMeeting(name).replace('t', 'T')} was held on ${date}${place && ` at ${place}`}; ${headcount}.`,
    metOnline: ({ name, date }, headcount) =>
      `${theMeeting(name).replace('t', 'T')} voted online on ${date}; ${headcount}.`,
    voted: ({ method, draft }, votes) =>
      `The vote on ${draft}${method ? `, by ${method},` : ''} was ${votes}.`,
    decided: ({ plan, isAmendment }) =>
      `The meeting resolves to adopt ${plan}${isAmendment ? ' as amended' : ''}.`,
  },
})

export function resolution(facts: Facts): Paper {
  const { words, figures, meeting } = facts
  const own = WORDS[facts.lang]
  const isAdopted = meeting.round?.status === 'adopted'
  const note = isAdopted ? breakTitle(own.note(facts), NOTE_WIDTH) : words.aside(words.draft).trim()
  return {
    footer: facts.codeLine,
    blocks: [
      laidOut(title(own.title(facts)), { after: 0.3 }),
      laidOut(paragraph(note, 'center'), { points: POINTS.small, after: 1 }),
      ...prose(
        (wasOnline(facts.meeting) ? own.metOnline : own.met)(facts, words.headcount(figures, facts.voters)),
        own.voted(facts, words.votes(figures)),
        facts.ownRule,
        own.decided(facts),
        meeting.requests,
      ),
      ...signed(facts.signatory, facts.date),
      ...closingNotes(facts.corrections),
    ],
  }
}
