import { type Node, ownText, type Run } from './node.ts'

const NUMERALS = '〇零一二两兩三四五六七八九十百千万萬亿億壹贰貳叁參肆伍陆陸柒捌玖拾佰仟廿'
const NUMBER = `(?:\\p{Nd}+(?:[.,．:：]\\p{Nd}+|[， ]\\p{Nd}{3}(?!\\p{Nd})| [百千万萬亿億])*|[${NUMERALS}]|分之)+`
const DATE_UNIT = ' ?(?:年度?|月份?|季度|[日号號点點时時])(?:[上中下]旬|[上下]半年|[上中下]午|[初底末半])?'
const UNIT =
  '(?: ?[余餘多])?[万萬亿億]?(?: ?(?:人次|[场場]次|[个個]月|小[时時]|分[钟鐘]|[美港]元|公里' +
  '|[%％‰元块塊角分家人名位个個场場次期项項件份篇户戶所支批届屆天周週岁歲倍成套台本册冊条條班米])' +
  '| ?(?:thousand|million|billion|percent|yuan|[ap]m)\\b|[A-Za-z]+)?'
const WEEKDAY = '(?:[周週]|星期)[一二三四五六日天](?:[上中下]午)?'
const MONTH =
  '(?:Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|Sep(?:t|tember)?|Oct(?:ober)?|(?:Nov|Dec)(?:ember)?)\\b'
const DAY = '\\d{1,4}(?:st|nd|rd|th)?\\b'
const ENGLISH_DATE = `(?:${DAY} ${MONTH}|${MONTH} ${DAY})(?:,? \\d{4}\\b)?`
// Numerals are consumed greedily and everything after them is optional, so matching never backtracks far.
const FIGURE = `(?:[$¥￥€£]|[上中下]午)?${NUMBER}(?:${DATE_UNIT}[ 第]?${NUMBER})*(?:${DATE_UNIT}|${UNIT})`
const ENDPOINT = `(?:${WEEKDAY}(?:${FIGURE})?|${FIGURE})`
const RANGE = `${ENDPOINT}(?: ?[-–—－~～至到/]{1,2} ?${ENDPOINT})*`
const WORD = "[\\p{Lu}\\p{Ll}][\\p{Lu}\\p{Ll}\\p{M}\\d'’]*"
const CHARACTER = '[^](?:\\p{M}|\\p{Emoji_Modifier}|\\u200d[^])*'
const TOKEN = new RegExp([ENGLISH_DATE, RANGE, WORD, CHARACTER].join('|'), 'gu')

/** Splits text into indivisible units: a figure with its unit, a date, a range, a word, or one other character. */
export const splitTokens = (text: string): string[] => text.match(TOKEN) ?? []

/** A block of one version. Blocks that are the same in several versions share a key. */
export type Line = {
  node: Node
  key: string
  index: number
  tokens: Token[]
  /** On a side's line: where it starts in the base. Unset for a wholly new block. */
  origin?: Token | undefined
  /** On a side's line: another line from which its new text may come. The two are merged together. */
  mergedWith?: Line
}

export type Token = {
  /** '' for the break that starts a block. */
  text: string
  /** Per UTF-16 unit. */
  marks: readonly string[]
  items: readonly number[]
  line: Line
  /** On a side's token: the base token that it is. */
  base: Token | null
  /** The match with `base` may be a coincidence. */
  doubtful: boolean
}

export const isBreak = (token: Token): boolean => token.text === ''

/** Whether a phrase ends here: punctuation, a break, or the end of the text. */
export const isBoundary = (token: Token | undefined): boolean =>
  token === undefined || /^[\p{P}\n]?$/u.test(token.text)

export const isHan = (token: Pick<Token, 'text'> | undefined): boolean =>
  /^\p{Script=Han}$/u.test(token?.text ?? '')

/** The shortest runs that can be a word: a longer token, or two Chinese characters. */
export const wordsOf = <T extends Pick<Token, 'text'>>(tokens: readonly T[]): T[][] =>
  tokens.flatMap((token, index) => {
    if (token.text.length > 1) return [[token]]
    return isHan(token) && isHan(tokens[index + 1]) ? [tokens.slice(index, index + 2)] : []
  })

// A lone numeral is usually part of a word, as in 统一.
const HAS_NUMBER = new RegExp(`\\p{Nd}|[${NUMERALS}].|.[${NUMERALS}]`, 'u')
export const isFigure = (token: Pick<Token, 'text'>): boolean => HAS_NUMBER.test(token.text)
export const hasFigure = (text: string): boolean =>
  splitTokens(text).some((token) => isFigure({ text: token }))

/** How distinctive a run of tokens is: a figure counts double. */
export const weightOf = (tokens: readonly Token[]): number => tokens.length + tokens.filter(isFigure).length

export const print = (tokens: readonly Token[]): string => tokens.map(({ text }) => text || '\n').join('')

export const sameText = (a: Token, b: Token): boolean => a.text === b.text

export const marksPerUnit = (runs: readonly Run[]): string[] =>
  runs.flatMap(({ text, marks }) => Array<string>(text.length).fill(marks))

/** A line with only its break; `tokenize` adds the text of those that somebody changed. */
export function createLine(node: Node, key: string, index: number): Line {
  const line: Line = { node, key, index, tokens: [] }
  line.tokens.push({ text: '', marks: [], items: [], line, base: null, doubtful: false })
  return line
}

export function tokenize(line: Line): void {
  const marks = marksPerUnit(line.node.runs)
  let from = 0
  for (const text of splitTokens(ownText(line.node))) {
    const to = from + text.length
    const items = line.node.source?.text.slice(from, to) ?? []
    line.tokens.push({ text, marks: marks.slice(from, to), items, line, base: null, doubtful: false })
    from = to
  }
}

/** The base line that a side's line is, if any. */
export const baseLineOf = (line: Line): Line | undefined => line.tokens[0]?.base?.line
