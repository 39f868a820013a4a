/** A rule and its arithmetic in words, for screens, minutes and the public page. */
import type { Plan } from '#shared/plan/plan.ts'
import { type VoteResult, type VotingRule, type Threshold, votesCast } from './rule.ts'

type Lang = Plan['lang']
type Base = VotingRule['passing']['base']
type Wording = {
  /** Without a base, the share stands alone. */
  share: (threshold: Threshold, base?: Base) => string
  /** A quorum in people, which is null until the committee states it. */
  people: (people: number | null) => string
  /** Says of a number needed that the rule states it. */
  stated: string
  /** `attendance` is null if the rule sets no quorum. */
  rule: (attendance: string | null, passing: string, base: Base) => string
  /** What a majority of the votes cast leaves out. */
  notCast: string
  /** Follows the count under such a rule. */
  cast: (votes: number) => string
  attendance: (result: VoteResult, share: string | null, short: number) => string
  count: (result: VoteResult) => string
  passing: (needed: number, share: string, short: number) => string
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
    share: chineseShare('超过', '达到', '全部', {
      eligible: '应到人数的',
      present: '实到人数的',
      cast: '同意票与反对票之和的',
    }),
    people: (people) => (people === null ? '达到规定人数' : `达到${people}人`),
    stated: '规定人数',
    notCast: '弃权票和无效票不计入。',
    cast: (votes) => (votes === 0 ? '无人投同意票或反对票。' : `同意票与反对票共${votes}票。`),
    rule: (attendance, passing) =>
      `${attendance ? `到会的人${attendance}，且` : ''}同意票${passing}，即为通过。`,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `应到${eligible}人，实到${present}人。` +
      `开会需要${presentNeeded}人${share ? `（${share}）` : ''}，${short > 0 ? `还差${short}人` : '人数已够'}。`,
    count: ({ yes, no, abstain, invalid }) =>
      `同意${yes}票，反对${no}票，弃权${abstain}票${invalid > 0 ? `，无效${invalid}票` : ''}。`,
    passing: (yesNeeded, share, short) =>
      `通过需要${yesNeeded}票（${share}），${short > 0 ? `还差${short}票` : '票数已够'}。`,
  },
  'zh-Hant': {
    share: chineseShare('超過', '達到', '全部', {
      eligible: '應到人數的',
      present: '實到人數的',
      cast: '同意票與反對票之和的',
    }),
    people: (people) => (people === null ? '達到規定人數' : `達到${people}人`),
    stated: '規定人數',
    notCast: '棄權票和無效票不計入。',
    cast: (votes) => (votes === 0 ? '無人投同意票或反對票。' : `同意票與反對票共${votes}票。`),
    rule: (attendance, passing) =>
      `${attendance ? `到會的人${attendance}，且` : ''}同意票${passing}，即為通過。`,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `應到${eligible}人，實到${present}人。` +
      `開會需要${presentNeeded}人${share ? `（${share}）` : ''}，${short > 0 ? `還差${short}人` : '人數已足'}。`,
    count: ({ yes, no, abstain, invalid }) =>
      `同意${yes}票，反對${no}票，棄權${abstain}票${invalid > 0 ? `，無效${invalid}票` : ''}。`,
    passing: (yesNeeded, share, short) =>
      `通過需要${yesNeeded}票（${share}），${short > 0 ? `還差${short}票` : '票數已足'}。`,
  },
  en: {
    share(threshold, base) {
      const fraction = `${threshold.numerator}/${threshold.denominator}`
      const part = `${threshold.strict ? 'more than' : 'at least'} ${ENGLISH_FRACTIONS[fraction] ?? fraction}`
      const whole = base === 'cast' ? 'the votes cast' : `those ${base}`
      return (isAll(threshold) ? 'all' : part) + (base ? ` of ${whole}` : '')
    },
    people: (people) =>
      people === null ? 'enough people' : people === 1 ? 'one or more' : `at least ${people}`,
    stated: 'the quorum',
    rule: (attendance, passing, base) =>
      `It passes if ${attendance ? `${attendance} attend and ` : ''}${passing} ${base === 'cast' ? 'are' : 'vote'} for it.`,
    notCast: ' Abstentions and invalid papers are not votes cast.',
    cast: (votes) =>
      votes === 0
        ? 'Nobody voted for or against. '
        : `${votes} ${votes === 1 ? 'vote was' : 'votes were'} cast. `,
    attendance: ({ eligible, present, presentNeeded }, share, short) =>
      `${present} of ${eligible} present. ` +
      `The meeting needs ${presentNeeded}${share ? ` (${share})` : ''}: ${short > 0 ? `${short} short` : 'enough'}.`,
    count: ({ yes, no, abstain, invalid }) =>
      `${yes} for, ${no} against, ${abstain} abstaining${invalid > 0 ? `, ${invalid} invalid` : ''}. `,
    passing: (yesNeeded, share, short) =>
      `Passing takes ${yesNeeded} (${share}): ${short > 0 ? `${short} short` : 'enough'}.`,
  },
}

export const explainShare = (threshold: Threshold, lang: Lang, base?: Base): string =>
  WORDING[lang].share(threshold, base)

/** Null if the rule sets no quorum. With a base, a share names it. */
export function explainQuorum({ attendance }: VotingRule, lang: Lang, base?: 'eligible'): string | null {
  if (attendance.people !== undefined) return WORDING[lang].people(attendance.people)
  return attendance.numerator === 0 ? null : explainShare(attendance, lang, base)
}

export const explainMajority = ({ passing }: VotingRule, lang: Lang): string =>
  explainShare(passing, lang, passing.base)

/** A sentence to append to a rule that counts only the votes cast. It is empty for other rules. */
export const explainUncounted = ({ passing }: VotingRule, lang: Lang): string =>
  passing.base === 'cast' ? WORDING[lang].notCast : ''

export const explainRule = (rule: VotingRule, lang: Lang): string =>
  WORDING[lang].rule(explainQuorum(rule, lang), explainMajority(rule, lang), rule.passing.base) +
  explainUncounted(rule, lang)

/** One line on attendance and one on the votes. */
export function explainResult(rule: VotingRule, result: VoteResult, lang: Lang): string[] {
  const words = WORDING[lang]
  const quorum = rule.attendance.people === undefined ? explainQuorum(rule, lang) : words.stated
  return [
    words.attendance(result, quorum, result.presentNeeded - result.present),
    words.count(result) +
      (rule.passing.base === 'cast' ? words.cast(votesCast(result)) : '') +
      words.passing(result.yesNeeded, explainMajority(rule, lang), result.yesNeeded - result.yes),
  ]
}
