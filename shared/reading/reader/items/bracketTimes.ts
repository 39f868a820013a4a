/** Brackets in or after a sentence that give its date, deadline or owner. */
import { monthPhrases } from '../phrases/dates.ts'
import { isPending, itemOf, type ItemReading, trimTask, withoutLeadingMonth } from './items.ts'
import { withoutTime } from './proseTask.ts'

/** （责任人：王红）: a text that is one pair of brackets. */
export const ONLY_BRACKETS = /^[（(][^（）()]*[）)]$/u
/** （具体要求详见通知） at the end of a task. */
export const CROSS_REFERENCE = /[（(][^（）()]{0,40}(?:详见|参见)[^（）()]{0,40}[)）]$/u
/** 子女（2016年6月1日之后出生）, （详见〔2026〕3号文件）: dates that are not the task's. */
const ASIDES = /[（(][^（）()]{0,60}(?:出生|生日|入职|参加工作|退休|详见|参见)[^（）()]{0,40}[)）]/gu
/** （责任人：王红；完成时间：6月）: the date is within this many characters. */
const DATE_SEARCH_LENGTH = 60
const MIN_TASK_IN_BRACKETS = 6

/** Offsets are unchanged. */
export const maskAsides = (text: string): string =>
  text.replace(ASIDES, (brackets) => '＊'.repeat(brackets.length))

/** （6月底前完成）, （六月份）: whether a text is brackets that date the sentence before them. */
export function isBracketedDate(text: string): boolean {
  if (!ONLY_BRACKETS.test(text)) return false
  const [phrase] = monthPhrases(text.slice(0, DATE_SEARCH_LENGTH))
  const isDateOnly = phrase?.start === 1 && phrase.end === text.length - 1
  return phrase !== undefined && (isDateOnly || /前|完成|截止|待定|暂定/u.test(text))
}

/** The item for such a date. Its task is in the brackets (4月底前完成申报), or else is the sentence. */
export function bracketedDateItems(sentence: string, brackets: string): ItemReading[] {
  const inner = brackets.slice(1, -1)
  const [phrase] = monthPhrases(inner)
  if (phrase === undefined) return []
  const { months, part } = phrase
  const innerTask = withoutLeadingMonth(inner).replace(/^[以之]?前/u, '')
  const hasOwnTask = phrase.start === 0 && innerTask.length >= MIN_TASK_IN_BRACKETS
  const task = hasOwnTask ? innerTask : trimTask(withoutTime(sentence))
  const pending = isPending(`${sentence}${brackets}`)
  return [{ ...itemOf(sentence, { months, part }), months, part, task, pending }]
}
