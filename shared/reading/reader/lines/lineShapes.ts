/** What a line looks like, whatever it says. Headings and closing lines are found where the shape changes. */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { sectionKind } from '../front/sections.ts'
import { startsWithListMarker } from '../items/routine.ts'
import { isAction, soundsLikeWork } from '../items/workWords.ts'
import { datesIn } from '../phrases/dates.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { statesWork } from './lineKinds.ts'
import { monthsOfTimeLine } from './timeHeadings.ts'

/** `month` is a month alone, and `monthLine` a month with its tasks. A `fragment` is anything else. */
export type LineShape = 'month' | 'monthLine' | 'list' | 'label' | 'sentence' | 'dated' | 'money' | 'fragment'

/** A few words without punctuation. */
const LABEL = /^(?:[A-Z][\w’'&/-]*(?:,? (?!- )[\w’'&/-]+){0,7}|[\p{Script=Han}“”]{2,10})[:：?？]?$/u
const SENTENCE = /^\S+(?: \S+){2,}[.!?]$|^.{6,}[。！？]$/u
const SHORT = /^(?:\p{Script=Han}{2,8}|[\w’'&/-]+(?: [\w’'&/-]+){0,4})[:：]?$/u

export const isSentence = (text: string): boolean => SENTENCE.test(text)

/** 每月安排, Our budget: the name of a known kind of section, unlike 审议预算 or Agree the budget. */
export const namesSection = (text: string): boolean =>
  SHORT.test(text) &&
  sectionKind(text) !== 'measures' &&
  !isAction(text) &&
  !/^\w+ (?:the|an?|next|our) /u.test(text) &&
  (sectionKind(text) === 'schedule' || !soundsLikeWork(text)) &&
  datesIn(text).length === 0

export const isLabel = (text: string): boolean =>
  LABEL.test(text) && (namesSection(text) || (datesIn(text).length === 0 && !statesWork(text, false)))

export const shapeOfLine = memoize((text): LineShape => {
  const month = monthHeadingOf(text)
  if (month?.length === text.length || monthsOfTimeLine(text)) return 'month'
  if (month ?? leadingMonth(text, true)) return 'monthLine'
  if (startsWithListMarker(text) || /^(?:[a-h]|[ivx]{1,4})[.)] /u.test(text)) return 'list'
  if (isLabel(text) && !/\d/u.test(text.replace(/\b20\d\d(?:[-/]\d+)?/u, ''))) return 'label'
  if (isSentence(text)) return 'sentence'
  if (datesIn(text).length > 0) return 'dated'
  return sumsInProse(text).length > 0 || /\d\d$/u.test(text) ? 'money' : 'fragment'
})
