import { maskedYearIn } from '#shared/plan/check/maskedYear.ts'
import { withFlags } from '../reader/text.ts'
import { blockRule, rangeOfMatch } from './rule.ts'

const HAN = String.raw`\p{Script=Han}`
const NAMED = '(?:学校|[小中大]学|学院|医院|公司|集团|单位|街道|同志|[市县区镇乡村局厂省])'

const PLACEHOLDER = withFlags(
  'g',
  // xx学校, ×××. Not part of a Latin word or a size such as XXL.
  String.raw`(?<![A-Za-z])[xXｘＸ×]{2,}(?![A-Za-z])${NAMED}?`,
  // 十x届, x月x日. Not 3x3 or X光.
  String.raw`(?<![A-Za-z\d])[xX×](?=[届次月日名人元个%％]|万元)`,
  // A pair around words is Markdown's bold.
  String.raw`(?<=^[^*]{0,400})\*{2,}(?=[^*]{0,400}$)${NAMED}?`,
  String.raw`(?<![A-Za-z\d_])[_＿]{2,}(?![A-Za-z_＿])`,
  String.raw`[【[](?:${HAN}{0,4}名称|姓名|日期|年份|金额|人数)[】\]]`,
  String.raw`某某+${NAMED}?`,
  String.raw`[（(【[](?:待补充?|待填写?|(?:请|此处)(?:填写|填入|输入|补充|插入)${HAN}{0,10})[）)】\]]`,
  String.raw`\b(?:TODO|TBD|TBC)\b|\[(?:[Ii]nsert|[Nn]ame|[Dd]ate)\b[^\]]{0,30}\]`,
)

/** A line that is meant to be filled in by hand. */
const SIGNED_BY_HAND = /签[名字章]|盖章|[Ss]ignature/u

/** What a template left to fill in. Masked years are the finding `masked-year`. */
export const placeholders = blockRule((text) =>
  [...text.matchAll(PLACEHOLDER)].flatMap((match) => {
    const { start, end } = rangeOfMatch(match)
    const around = text.slice(Math.max(0, start - 3), end + 3)
    const isYear = /^\s?学?年/u.test(text.slice(end, end + 3)) && maskedYearIn(around) !== null
    const isAnswer = match[0].startsWith('TB') && /[:：] ?$/u.test(text.slice(Math.max(0, start - 2), start))
    if (isYear || isAnswer || (/[_＿]/u.test(match[0]) && SIGNED_BY_HAND.test(text))) return []
    return [{ kind: 'placeholder', start, end, group: match[0].toLowerCase() }]
  }),
)
