/** Wording that several papers use. Papers are written in the plan's language. */
import type { Plan } from '#shared/plan/plan.ts'
import type { MeetingBody } from '#shared/record/adoption/events.ts'
import type { VoteCount } from '#shared/record/adoption/rule.ts'

/** A gap to fill in by pen. */
export const PEN_BLANK = '________'
export const SHORT_BLANK = '____'

type Figure = number | string
export type VoteFigures = Record<keyof VoteCount, Figure>

export const inLanguages = <Words>(words: {
  'zh-Hans': Words
  'zh-Hant': NoInfer<Words>
  en: NoInfer<Words>
}): Record<Plan['lang'], Words> => words

const people = (committee: string, members: string, delegates: string): Record<MeetingBody, string> => ({
  committee,
  members,
  teachers: delegates,
  workers: delegates,
  'committee-meeting': committee,
  'general-meeting': members,
})

const chinese = {
  colon: '：',
  separator: '、',
  blankDate: '______年____月____日',
  quote: (title: string) => `《${title.replaceAll('《', '〈').replaceAll('》', '〉')}》`,
  aside: (text: string) => `（${text}）`,
  weekday: (day: number) => `星期${'一二三四五六日'.charAt(day)}`,
  when: (date: string, weekday: string, time: string) =>
    `${date}${weekday ? `（${weekday}）` : ' '}${time}`.trim(),
  section: (index: number) => `${'一二三四五六'.charAt(index)}、`,
  item: (index: number) => `${index + 1}.`,
}

export const PAPER_WORDS = inLanguages({
  'zh-Hans': {
    ...chinese,
    draft: '草案',
    draftAmendment: '修订草案',
    time: '时间',
    place: '地点',
    contact: '联系人',
    observers: '列席人员',
    voters: people('委员', '会员', '代表'),
    choices: { yes: '同意', no: '反对', abstain: '弃权' },
    methods: { named: '在线记名投票', secret: '无记名投票' },
    people: (count: Figure, _voters: string) => `达到${count}人`,
    rule: (quorum: string | null, majority: string) =>
      `表决办法：${quorum ? `出席人数${quorum}，` : ''}同意票${majority}为通过。`,
    headcount: ({ eligible, present }: VoteFigures, voters: string) =>
      `应到${voters}${eligible}人，实到${present}人`,
    votes: ({ yes, no, abstain, invalid }: VoteFigures) =>
      `同意${yes}票，反对${no}票，弃权${abstain}票${invalid === 0 ? '' : `，无效${invalid}票`}`,
  },
  'zh-Hant': {
    ...chinese,
    draft: '草案',
    draftAmendment: '修訂草案',
    time: '時間',
    place: '地點',
    contact: '聯絡人',
    observers: '列席人員',
    voters: people('委員', '會員', '代表'),
    choices: { yes: '同意', no: '反對', abstain: '棄權' },
    methods: { named: '線上記名投票', secret: '無記名投票' },
    people: (count) => `達到${count}人`,
    rule: (quorum, majority) => `表決辦法：${quorum ? `出席人數${quorum}，` : ''}同意票${majority}為通過。`,
    headcount: ({ eligible, present }, voters) => `應到${voters}${eligible}人，實到${present}人`,
    votes: ({ yes, no, abstain, invalid }) =>
      `同意${yes}票，反對${no}票，棄權${abstain}票${invalid === 0 ? '' : `，無效${invalid}票`}`,
  },
  en: {
    colon: ': ',
    separator: ', ',
    blankDate: PEN_BLANK + PEN_BLANK,
    quote: (title) => `“${title}”`,
    aside: (text) => ` (${text})`,
    weekday: (day) => `${['Mon', 'Tues', 'Wednes', 'Thurs', 'Fri', 'Satur', 'Sun'][day]}day`,
    when: (date, weekday, time) => [weekday, date, time].filter(Boolean).join(', '),
    section: (index) => `${index + 1}. `,
    item: (index) => `(${index + 1}) `,
    draft: 'draft',
    draftAmendment: 'draft amendment',
    time: 'Time',
    place: 'Place',
    contact: 'Contact',
    observers: 'Observers',
    voters: people('committee members', 'members', 'delegates'),
    choices: { yes: 'For', no: 'Against', abstain: 'Abstain' },
    methods: { named: 'a named online vote', secret: 'secret ballot' },
    people: (count, voters) => `${count} ${count === 1 ? 'person' : voters}`,
    rule: (quorum, majority) => `${quorum ? `A quorum is ${quorum}. ` : ''}Passing takes ${majority}.`,
    headcount: ({ eligible, present }, voters) => `${present} of ${eligible} ${voters} took part`,
    votes: ({ yes, no, abstain, invalid }) =>
      `${yes} for, ${no} against, ${abstain} abstaining${invalid === 0 ? '' : `, ${invalid} invalid`}`,
  },
})
