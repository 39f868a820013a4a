import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { SuggestedText } from '../threads.ts'

const inChinese = (months: number[]): string => `${months.join('、')}月`
const inEnglish = (months: number[]): string => months.map((month) => ENGLISH_MONTHS[month - 1]).join(', ')

const simplified = {
  title: '征求意见采纳情况表',
  /** For comments that came without a consultation. */
  plainTitle: '意见采纳情况表',
  columns: ['序号', '涉及内容', '意见和建议', '提出人', '采纳情况', '理由或说明'],
  decisions: { accepted: '采纳', 'partly-accepted': '部分采纳', rejected: '不采纳' },
  resolved: '已处理（未注明是否采纳）',
  unanswered: '待答复',
  whole: '全文',
  erased: '（意见已删除）',
  deletion: '建议删除',
  quote: (text: string) => `“${text}”`,
  suggestion: (text: string) => `建议改为“${text}”`,
  addition: (text: string) => `建议增加“${text}”`,
  fields: {
    figure: '目标值',
    deadline: '时间',
    months: '时间',
    monthHeading: '月份',
    time: '时间',
    recurrence: '频次',
    pending: '状态',
    owners: '负责人',
    amount: '经费',
  },
  value: (field: string, before: string, after: string) =>
    after === ''
      ? `建议删去${field}（原为${before}）`
      : before === ''
        ? `建议${field}定为${after}`
        : `建议${field}由${before}改为${after}`,
  move: (above: string) => `移到“${above}”之后：`,
  moveMonth: (before: number[], after: number[]) => `从${inChinese(before)}移到${inChinese(after)}：`,
  reply: (name: string, text: string) => `${name}回复：${text}`,
  plan: (title: string) => `文件名称：${title}`,
  deadline: (date: string) => `征求意见截止日期：${date}`,
  none: '未收到意见。',
  count: (outcome: string, count: number) => `${outcome}${count}条`,
  total: (count: number, parts: string[]) => `共收到意见${count}条，其中${parts.join('、')}。`,
}

export type ReportWords = typeof simplified

export const REPORT_WORDS: Record<'zh-Hans' | 'zh-Hant' | 'en', ReportWords> = {
  'zh-Hans': simplified,
  'zh-Hant': {
    title: '徵求意見採納情況表',
    plainTitle: '意見採納情況表',
    columns: ['序號', '涉及內容', '意見和建議', '提出人', '採納情況', '理由或說明'],
    decisions: { accepted: '採納', 'partly-accepted': '部分採納', rejected: '不採納' },
    resolved: '已處理（未註明是否採納）',
    unanswered: '待答覆',
    whole: '全文',
    erased: '（意見已刪除）',
    deletion: '建議刪除',
    quote: (text) => `「${text}」`,
    suggestion: (text) => `建議改為「${text}」`,
    addition: (text) => `建議新增「${text}」`,
    fields: {
      figure: '目標值',
      deadline: '時間',
      months: '時間',
      monthHeading: '月份',
      time: '時間',
      recurrence: '頻率',
      pending: '狀態',
      owners: '負責人',
      amount: '經費',
    },
    value: (field, before, after) =>
      after === ''
        ? `建議刪去${field}（原為${before}）`
        : before === ''
          ? `建議${field}定為${after}`
          : `建議${field}由${before}改為${after}`,
    move: (above) => `移到「${above}」之後：`,
    moveMonth: (before, after) => `從${inChinese(before)}移到${inChinese(after)}：`,
    reply: (name, text) => `${name}回覆：${text}`,
    plan: (title) => `文件名稱：${title}`,
    deadline: (date) => `徵求意見截止日期：${date}`,
    none: '未收到意見。',
    count: (outcome, count) => `${outcome}${count}則`,
    total: (count, parts) => `共收到意見${count}則，其中${parts.join('、')}。`,
  },
  en: {
    title: 'Consultation report',
    plainTitle: 'Comments and decisions',
    columns: ['No.', 'Passage', 'Comment', 'From', 'Decision', 'Reason'],
    decisions: { accepted: 'Accepted', 'partly-accepted': 'Partly accepted', rejected: 'Not accepted' },
    resolved: 'Handled (no decision recorded)',
    unanswered: 'Unanswered',
    whole: 'Whole text',
    erased: '(Comment deleted)',
    deletion: 'Delete this text',
    quote: (text) => `“${text}”`,
    suggestion: (text) => `Replace with “${text}”`,
    addition: (text) => `Add “${text}”`,
    fields: {
      figure: 'target',
      deadline: 'date',
      months: 'date',
      monthHeading: 'month',
      time: 'date',
      recurrence: 'frequency',
      pending: 'status',
      owners: 'owner',
      amount: 'budget',
    },
    value: (field, before, after) =>
      after === ''
        ? `Remove the ${field} (${before})`
        : before === ''
          ? `Set the ${field} to ${after}`
          : `Change the ${field} from ${before} to ${after}`,
    move: (above) => `Move below “${above}”: `,
    moveMonth: (before, after) => `Move from ${inEnglish(before)} to ${inEnglish(after)}: `,
    reply: (name, text) => `${name} replied: ${text}`,
    plan: (title) => `Plan: ${title}`,
    deadline: (date) => `Closing date: ${date}`,
    none: 'No comments received.',
    count: (outcome, count) => `${count} ${outcome.toLowerCase()}`,
    total: (count, parts) => `Comments received: ${count} (${parts.join(', ')}).`,
  },
}

/** Where a suggestion moves its words; '' if it does not. */
export function moveLabel({ movesBelow, months }: SuggestedText, words: ReportWords): string {
  if (months !== undefined) return words.moveMonth(months.before, months.after)
  return movesBelow === undefined ? '' : words.move(movesBelow)
}
