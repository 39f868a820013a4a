import { narrow } from '#shared/plan/numbering/numerals.ts'
import { MAX_POINTS } from '#shared/record/progress/events.ts'

const FIGURE = String.raw`([\d０-９]{1,3}(?:[.．][\d０-９])?)`
const UNIT = String.raw`\s*(?:分(?![钟鐘之数數])|points?|pts?|marks?)`
const LABEL = String.raw`(?:本[项項条條])?(?:[满滿总總配]分|分值|[标標][准準]分|基[本础礎]分|[共计計占佔])[为為:：]?\s*`
const GRADE = '[优優]秀|良好|合格|及格'

/** （10分）, 【满分10分】, （10分，缺一项扣2分）, 分值：10, and a sentence that ends ，10分. Never 扣2分, 90分以上 or 优秀：90分. */
const STATED = new RegExp(
  [
    String.raw`[（(【\[]\s*(?:${LABEL})?${FIGURE}${UNIT}\s*[）)】\]]`,
    String.raw`(?<=[（(])(?:${LABEL})?${FIGURE}${UNIT}[，,；;]`,
    String.raw`[，,（(]?(?:分值|[标標][准準]分|配分)[:：]\s*${FIGURE}分?[）)]?`,
    String.raw`(?<!${GRADE})(?:[，,。]\s*${LABEL}|[，,。:：]\s*|(?<!\d\s*)[—–-]+\s*)${FIGURE}${UNIT}(?=[。.；;]|$)`,
    String.raw`(?<![扣得加减減到于於为為]|${GRADE})\s${FIGURE}分$`,
  ].join('|'),
  'giu',
)

export type Scored = { text: string; points: number }

export function parsePoints(text: string): number | null {
  const points = Number.parseFloat(narrow(text))
  return points > 0 && points <= MAX_POINTS ? points : null
}

const tidy = (text: string): string => text.replace(/^[\s，,；;。]+|\s+$/gu, '')

/** The clauses of a line that state points, each without its figure. Text after the last one stays with it. */
export function scoredClauses(text: string): Scored[] {
  const matches = [...text.matchAll(STATED)]
  let from = 0
  return matches.flatMap((match, index) => {
    const end = match.index + match[0].length
    const clause = text.slice(from, match.index) + (index === matches.length - 1 ? text.slice(end) : '')
    from = end
    const points = parsePoints(match.slice(1).find(Boolean) ?? '')
    return points === null ? [] : { text: tidy(clause), points }
  })
}

/** One of `count` even shares: whole numbers where possible, the larger ones first. */
export const evenShare = (total: number, count: number, index: number): number =>
  Number.isInteger(total) && total >= count
    ? Math.ceil((total - index) / count)
    : Math.max(0.1, Math.floor((total / count) * 10) / 10)
