/** The units of text that no merge and no redline divides. */
export const NUMERALS = '〇零一二两兩三四五六七八九十百千万萬亿億壹贰貳叁參肆伍陆陸柒捌玖拾佰仟廿'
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
// A word takes the whole of a figure that it runs into (RMB8,000), and its hyphenated parts (twenty-five).
const WORD = "[\\p{Lu}\\p{Ll}](?:[\\p{Lu}\\p{Ll}\\p{M}'’]|-(?=[\\p{Lu}\\p{Ll}])|\\d|(?<=\\d)[.,](?=\\d))*"
const CHARACTER = '[^](?:\\p{M}|\\p{Emoji_Modifier}|\\u200d[^])*'
const TOKEN = new RegExp([ENGLISH_DATE, RANGE, WORD, CHARACTER].join('|'), 'gu')

/** Splits text into indivisible units: a figure with its unit, a date, a range, a word, or one other character. */
export const splitTokens = (text: string): string[] => text.match(TOKEN) ?? []

/** The offsets at which a token of the text starts or ends. */
export function tokenEdges(text: string): number[] {
  let offset = 0
  return [0, ...splitTokens(text).map((token) => (offset += token.length))]
}

/** The tokens that cover the first `length` characters, and an ellipsis for the others. */
export function startOfText(text: string, length: number): string {
  const end = tokenEdges(text).find((edge) => edge >= length) ?? text.length
  return end < text.length ? `${text.slice(0, end)}…` : text
}

/** The tokens that cover the last `length` characters, and an ellipsis for the others. */
export function endOfText(text: string, length: number): string {
  const start = tokenEdges(text).findLast((edge) => edge <= text.length - length) ?? 0
  return start > 0 ? `…${text.slice(start)}` : text
}
