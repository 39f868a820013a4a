/** 会议通知, with the agenda. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import { theMeeting } from '#shared/record/adoption/bodies.ts'
import { wasAdopted } from '#shared/record/adoption/rounds.ts'
import { closeSet, field, flush, keptWithNext, numbered, type Paper, prose, signed, title } from './blocks.ts'
import type { Facts } from './facts.ts'
import { PEN_BLANK, inLanguages } from './words.ts'

const WORDS = inLanguages({
  'zh-Hans': {
    title: (name: string) => ['关于召开', name + '的通知'],
    greeting: (voters: string) => `各位${voters}：`,
    opening: (name: string) => `经研究，决定召开${name}。现将有关事项通知如下：`,
    headings: {
      time: '会议时间',
      place: '会议地点',
      people: '参会人员',
      agenda: '会议议程',
      requests: '有关要求',
    },
    people: ({ voters, figures }: Facts) => `全体${voters}，共${figures.eligible}人。`,
    agenda: ({ draft, report, method }: Facts) => [
      '清点到会人数；',
      `听取起草情况${report ? '和意见采纳情况' : ''}的说明；`,
      `审议${draft}；`,
      `${method ? `以${method}方式` : '进行'}表决，宣布结果，形成决议。`,
    ],
    requests: '请会前阅读草案，准时到会并签到。因故不能参加的，请提前请假。',
    attachment: '附件',
  },
  'zh-Hant': {
    title: (name) => ['關於召開', name + '的通知'],
    greeting: (voters) => `各位${voters}：`,
    opening: (name) => `經研究，決定召開${name}。現將有關事項通知如下：`,
    headings: {
      time: '會議時間',
      place: '會議地點',
      people: '參會人員',
      agenda: '會議議程',
      requests: '有關要求',
    },
    people: ({ voters, figures }) => `全體${voters}，共${figures.eligible}人。`,
    agenda: ({ draft, report, method }) => [
      '清點到會人數；',
      `聽取起草情況${report ? '和意見採納情況' : ''}的說明；`,
      `審議${draft}；`,
      `${method ? `以${method}方式` : '進行'}表決，宣布結果，形成決議。`,
    ],
    requests: '請會前閱讀草案，準時到會並簽到。因故不能參加者，請提前請假。',
    attachment: '附件',
  },
  en: {
    title: (name) => [`Notice: ${name}`],
    greeting: (voters) => `To all ${voters}:`,
    opening: (name) => `You are invited to ${theMeeting(name)}.`,
    headings: {
      time: 'Time',
      place: 'Place',
      people: 'Who attends',
      agenda: 'Agenda',
      requests: 'Before the meeting',
    },
    people: ({ voters, figures }) => `All ${figures.eligible} ${voters}.`,
    agenda: ({ draft, report, method }) => [
      'Count of those present',
      `Report on the drafting${report ? ' and the comments' : ''}`,
      `Discussion of ${draft}`,
      `${method ? `Decision by ${method}` : 'Vote'}, result and resolution`,
    ],
    requests: 'Please read the draft, and tell us if you cannot attend.',
    attachment: 'Attachment',
  },
})

export function notice(facts: Facts, today: string): Paper {
  const { lang, words, meeting, name } = facts
  const own = WORDS[lang]
  const { headings } = own
  const isAhead = !meeting.round?.end && today <= (meeting.date ?? today)
  // Only the committee knows when a past meeting's notice was sent.
  const issued = meeting.noticeDate ?? (isAhead ? today : null)
  const observers = meeting.observers.join(words.separator)
  const attachment = paragraph(field(facts, own.attachment, facts.draft.slice(1, -1)), 'left')
  const point = (index: number, label: string, value: string): string =>
    words.section(index) + label + words.colon + value
  const body = [
    flush(own.greeting(facts.voters)),
    ...prose(
      own.opening(name),
      point(0, headings.time, facts.time + (meeting.time || !isAhead ? '' : PEN_BLANK)),
      point(1, headings.place, meeting.place || PEN_BLANK.repeat(2)),
      point(2, headings.people, own.people(facts)),
      facts.ownRule,
      observers !== '' && field(facts, words.observers, observers),
      point(3, headings.agenda, ''),
    ),
    ...numbered(facts, own.agenda(facts)),
    ...keptWithNext(
      prose(point(4, headings.requests, own.requests), field(facts, words.contact, meeting.contact)),
    ),
    // Once it is adopted, the papers no longer include the draft.
    ...(meeting.round && wasAdopted(meeting.round)
      ? []
      : [laidOut(attachment, { before: 0.5, keepNext: true })]),
    ...signed(facts.committee, issued ? formatDate(issued, lang, facts.locale) : words.blankDate),
  ]
  return {
    footer: facts.codeLine,
    blocks: [title(own.title(name)), ...closeSet(body)],
  }
}
