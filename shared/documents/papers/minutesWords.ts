import { quoteExcerpt, type ConsultationReportEntry } from '../export/discussion.ts'
import type { Facts } from './facts.ts'
import { inLanguages } from './words.ts'

/** Several lines as one run of sentences, each with its full stop. */
const sentences = (text: string, stop: string): string =>
  text
    .split('\n')
    .flatMap((line) => line.trim().replace(/[，；,;]$/u, '') || [])
    .map((line) => (/[。！？…!?.][”」）)]?$/u.test(line) ? line : line + stop))
    .join(stop === '.' ? ' ' : '')

const MAX_QUOTE_LENGTH = 24

/** The start of the quoted words; the 采纳情况表 has the rest. A comment on the whole text has none. */
const opening = (quote: string): string =>
  quoteExcerpt(quote.replace(/[,，。;；:：]+$/u, '').replaceAll('\n', ' '), MAX_QUOTE_LENGTH)

const chineseTitle = (name: string, meeting: string, minutes: string): string[][] =>
  name.endsWith(meeting)
    ? [[name.slice(0, -meeting.length)], [meeting + minutes]]
    : [[name], [meeting + minutes]]

export const MINUTES_WORDS = inLanguages({
  'zh-Hans': {
    title: (name: string) =>
      name.endsWith('次会议') ? [[`${name}记录`]] : chineseTitle(name, '会议', '记录'),
    method: '方式',
    presider: '主持人',
    recorder: '记录人',
    tellers: '监票人',
    present: '出席人员',
    absent: '缺席人员',
    notVoted: '未投票',
    nobody: '无',
    people: (count: number) => `${count}人`,
    unlisted: (count: number) => `未列入表决名单的${count}人`,
    motion: '会议议题',
    agenda: ({ draft }: Facts) => `审议${draft}。`,
    discussion: '讨论情况',
    consulted: '草案在表决前征求了意见，',
    entry: ({ quote, text, author, outcome, reason }: ConsultationReportEntry) =>
      `${author || '有人'}${quote && `就“${opening(quote)}”`}提出：${sentences(text, '。')}处理情况：${outcome}。${sentences(reason, '。')}`,
    remarks: '会上发言：',
    vote: '表决情况',
    held: ({ method }: Facts, headcount: string) =>
      `会议${headcount}${method ? `，以${method}方式表决` : ''}。`,
    rule: ({ rule }: Facts) => rule,
    result: (votes: string) => `表决结果：${votes}。`,
    byTelephone: '（电话表决，主席代录）',
    withdrawn: (reason: string) => `本次表决已撤回，原因：${sentences(reason, '。')}`,
    decision: '会议决定',
    outcomes: {
      adopted: ({ plan, isAmendment }: Facts) => `会议通过${isAmendment ? '修订后的' : ''}${plan}。`,
      rejected: ({ draft }: Facts) => `同意票未达到规定票数，${draft}未获通过。`,
      'no-quorum': ({ draft }: Facts) => `出席人数未达到规定人数，${draft}未获通过。`,
      withdrawn: () => '本次表决没有形成决定。',
    },
    signedBy: (role: string) => `${role}（签字）`,
  },
  'zh-Hant': {
    title: (name) => (name.endsWith('次會議') ? [[`${name}紀錄`]] : chineseTitle(name, '會議', '紀錄')),
    method: '方式',
    presider: '主持人',
    recorder: '記錄人',
    tellers: '監票人',
    present: '出席人員',
    absent: '缺席人員',
    notVoted: '未投票',
    nobody: '無',
    people: (count) => `${count}人`,
    unlisted: (count) => `未列入表決名單的${count}人`,
    motion: '會議議題',
    agenda: ({ draft }) => `審議${draft}。`,
    discussion: '討論情形',
    consulted: '草案在表決前徵求了意見，',
    entry: ({ quote, text, author, outcome, reason }) =>
      `${author || '有人'}${quote && `就「${opening(quote)}」`}提出：${sentences(text, '。')}處理情形：${outcome}。${sentences(reason, '。')}`,
    remarks: '會上發言：',
    vote: '表決情形',
    held: ({ method }, headcount) => `會議${headcount}${method ? `，以${method}方式表決` : ''}。`,
    rule: ({ rule }) => rule,
    result: (votes) => `表決結果：${votes}。`,
    byTelephone: '（電話表決，主席代錄）',
    withdrawn: (reason) => `本次表決已撤回，原因：${sentences(reason, '。')}`,
    decision: '會議決定',
    outcomes: {
      adopted: ({ plan, isAmendment }) => `會議通過${isAmendment ? '修訂後的' : ''}${plan}。`,
      rejected: ({ draft }) => `同意票未達到規定票數，${draft}未獲通過。`,
      'no-quorum': ({ draft }) => `出席人數未達到規定人數，${draft}未獲通過。`,
      withdrawn: () => '本次表決沒有形成決定。',
    },
    signedBy: (role) => `${role}（簽名）`,
  },
  en: {
    title: (name) => [[name], ['Minutes']],
    method: 'Held as',
    presider: 'Chair',
    recorder: 'Secretary',
    tellers: 'Tellers',
    present: 'Present',
    absent: 'Absent',
    notVoted: 'Did not vote',
    nobody: 'None',
    people: String,
    unlisted: (count) => `${count} not on the voting roster`,
    motion: 'Business',
    agenda: ({ draft }) => `To consider ${draft}.`,
    discussion: 'Discussion',
    consulted: 'The draft was open for comment before the vote. ',
    entry: ({ quote, text, author, outcome, reason }) =>
      `${author || 'A comment'}${quote && `, on “${opening(quote)}”`}: ${sentences(text, '.')} ${outcome}. ${sentences(reason, '.')}`.trim(),
    remarks: 'Remarks at the meeting:',
    vote: 'Vote',
    held: ({ method }, headcount) => `${headcount}${method ? `, deciding by ${method}` : ''}.`,
    rule: ({ rule }) => rule,
    result: (votes) => `Result: ${votes}.`,
    byTelephone: ' (by telephone, logged by the chair)',
    withdrawn: (reason) => `The vote was withdrawn: ${sentences(reason, '.')}`,
    decision: 'Decision',
    outcomes: {
      adopted: ({ plan, isAmendment }) => `The meeting adopted ${plan}${isAmendment ? ' as amended' : ''}.`,
      rejected: ({ draft }) => `${draft} did not get enough votes and was not adopted.`,
      'no-quorum': ({ draft }) => `There was no quorum, so ${draft} was not adopted.`,
      withdrawn: () => 'No decision was taken.',
    },
    signedBy: (role) => role,
  },
})

export type MinutesWords = (typeof MINUTES_WORDS)['en']

/** The words that differ for an online vote for which nobody met. */
export const ONLINE_WORDS: Record<Facts['lang'], Partial<MinutesWords>> = {
  'zh-Hans': {
    present: '参加人员',
    motion: '表决事项',
    agenda: ({ draft }) => `${draft}。`,
    discussion: '意见和处理情况',
    held: ({ voters, figures }) =>
      `应参加表决的${voters}${figures.eligible}人，实际参加${figures.present}人。`,
    rule: ({ rule }) => rule.replaceAll(/出席|实到/gu, '参加').replaceAll('应到', '应参加'),
    decision: '决定',
    outcomes: {
      ...MINUTES_WORDS['zh-Hans'].outcomes,
      adopted: ({ plan, isAmendment }) => `表决通过${isAmendment ? '修订后的' : ''}${plan}。`,
      'no-quorum': ({ draft }) => `参加人数未达到规定人数，${draft}未获通过。`,
    },
  },
  'zh-Hant': {
    present: '參加人員',
    motion: '表決事項',
    agenda: ({ draft }) => `${draft}。`,
    discussion: '意見和處理情形',
    held: ({ voters, figures }) =>
      `應參加表決的${voters}${figures.eligible}人，實際參加${figures.present}人。`,
    rule: ({ rule }) => rule.replaceAll(/出席|實到/gu, '參加').replaceAll('應到', '應參加'),
    decision: '決定',
    outcomes: {
      ...MINUTES_WORDS['zh-Hant'].outcomes,
      adopted: ({ plan, isAmendment }) => `表決通過${isAmendment ? '修訂後的' : ''}${plan}。`,
      'no-quorum': ({ draft }) => `參加人數未達到規定人數，${draft}未獲通過。`,
    },
  },
  en: {
    present: 'Took part',
    agenda: ({ draft }) => `To vote on ${draft}.`,
    discussion: 'Comments',
    held: (_, headcount) => `${headcount}.`,
    rule: ({ rule }) => rule.replaceAll(/\bpresent\b/gu, 'taking part'),
    outcomes: {
      ...MINUTES_WORDS.en.outcomes,
      adopted: ({ plan, isAmendment }) => `${plan} was adopted${isAmendment ? ' as amended' : ''}.`,
    },
  },
}
