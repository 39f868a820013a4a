/** A rule and its arithmetic in words, for screens, minutes and the public page. */
import type { Plan } from '#shared/plan/plan.ts'
import type { Result, Rule, Threshold } from './rule.ts'

type Lang = Plan['lang']
type Base = Rule['passing']['base']
type Wording = {
  /** Without a base, the share stands alone. */
  share: (threshold: Threshold, base?: Base) => string
  /** `attendance` is null if the rule sets no quorum. */
  rule: (attendance: string | null, passing: string) => string
  attendance: (result: Result, share: string | null, short: number) => string
  passing: (result: Result, share: string, short: number) => string
}

const DIGITS = '〇一二三四五六七八九十'
const ENGLISH_FRACTIONS: Record<string, string> = {
  '1/2': 'half',
  '1/3': 'a third',
  '2/3': 'two thirds',
  '3/4': 'three quarters',
  '3/5': 'three fifths',
  '4/5': 'four fifths',
}

const isAll = ({ numerator, denominator }: Threshold): boolean => numerator === denominator

function chineseFraction({ numerator, denominator }: Threshold): string {
  if (numerator * 2 === denominator) return '一半'
  return denominator < DIGITS.length
    ? `${DIGITS.charAt(denominator)}分之${DIGITS.charAt(numerator)}`
    : `${numerator}/${denominator}`
}

const chineseShare =
  (more: string, least: string, all: string, bases: Record<Base, string>): Wording['share'] =>
  (threshold, base) =>
    (threshold.strict ? more : least) +
    (base ? bases[base] : '') +
    (isAll(threshold) ? all : chineseFraction(threshold))

const WORDING: Record<Lang, Wording> = {
  'zh-Hans': {
    share: chineseShare('超过', '达到', '全部', { eligible: '应到人数的', present: '实到人数的' }),
    rule: (attendance, passing) =>
      `${attendance ? `到会的人${attendance}，且` : ''}同意票${passing}，即为通过。`,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `应到${eligible}人，实到${present}人。` +
      `开会需要${presentNeeded}人${share ? `（${share}）` : ''}，${short > 0 ? `还差${short}人` : '人数已够'}。`,
    passing: ({ yes, no, abstain, invalid, yesNeeded }, share, short) =>
      `同意${yes}票，反对${no}票，弃权${abstain}票${invalid > 0 ? `，无效${invalid}票` : ''}。` +
      `通过需要${yesNeeded}票（${share}），${short > 0 ? `还差${short}票` : '票数已够'}。`,
  },
  'zh-Hant': {
    share: chineseShare('超過', '達到', '全部', { eligible: '應到人數的', present: '實到人數的' }),
    rule: (attendance, passing) =>
      `${attendance ? `到會的人${attendance}，且` : ''}同意票${passing}，即為通過。`,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `應到${eligible}人，實到${present}人。` +
      `開會需要${presentNeeded}人${share ? `（${share}）` : ''}，${short > 0 ? `還差${short}人` : '人數已足'}。`,
    passing: ({ yes, no, abstain, invalid, yesNeeded }, share, short) =>
      `同意${yes}票，反對${no}票，棄權${abstain}票${invalid > 0 ? `，無效${invalid}票` : ''}。` +
      `通過需要${yesNeeded}票（${share}），${short > 0 ? `還差${short}票` : '票數已足'}。`,
  },
  en: {
    share(threshold, base) {
      const fraction = `${threshold.numerator}/${threshold.denominator}`
      const part = `${threshold.strict ? 'more than' : 'at least'} ${ENGLISH_FRACTIONS[fraction] ?? fraction}`
      return (isAll(threshold) ? 'all' : part) + (base ? ` of those ${base}` : '')
    },
    rule: (attendance, passing) =>
      `It passes if ${attendance ? `${attendance} attend and ` : ''}${passing} vote for it.`,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `${present} of ${eligible} present. ` +
      `The meeting needs ${presentNeeded}${share ? ` (${share})` : ''}: ${short > 0 ? `${short} short` : 'enough'}.`,
    passing: ({ yes, no, abstain, invalid, yesNeeded }, share, short) =>
      `${yes} for, ${no} against, ${abstain} abstaining${invalid > 0 ? `, ${invalid} invalid` : ''}. ` +
      `Passing takes ${yesNeeded} (${share}): ${short > 0 ? `${short} short` : 'enough'}.`,
  },
}

export const explainShare = (threshold: Threshold, lang: Lang, base?: Base): string =>
  WORDING[lang].share(threshold, base)

const quorum = ({ attendance }: Rule, lang: Lang): string | null =>
  attendance.numerator === 0 ? null : explainShare(attendance, lang)

const majority = ({ passing }: Rule, lang: Lang): string => explainShare(passing, lang, passing.base)

export const explainRule = (rule: Rule, lang: Lang): string =>
  WORDING[lang].rule(quorum(rule, lang), majority(rule, lang))

/** One line on attendance and one on the votes. */
export const explainResult = (rule: Rule, result: Result, lang: Lang): string[] => [
  WORDING[lang].attendance(result, quorum(rule, lang), result.presentNeeded - result.present),
  WORDING[lang].passing(result, majority(rule, lang), result.yesNeeded - result.yes),
]
