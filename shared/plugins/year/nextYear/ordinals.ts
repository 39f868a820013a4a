import { printChinese, numeralValue } from '#shared/plan/numbering/numerals.ts'

export const SMALL_NUMBER = '(?:(?<!\\d)\\d{1,3}|[一二三四五六七八九十]{1,3})'
const ORDINAL = new RegExp(
  [
    `第?${SMALL_NUMBER}[届屆](?:\\p{Script=Han}{0,10}?第)?${SMALL_NUMBER}次`,
    `第${SMALL_NUMBER}(?:[届屆]|[次期](?=\\p{Script=Han}{0,8}(?:[大代][会會]|班))|[个個](?=[^，,。；;]{1,8}[节節]))`,
    `${SMALL_NUMBER}[周週]年`,
    '首[届屆]',
    '\\b\\d+(?:st|nd|rd|th) (?:annual|anniversary|session|(?:staff )?congress)',
  ].join('|'),
  'giu',
)
const LAST_NUMBER = new RegExp(`${SMALL_NUMBER}(?=(?:[届屆次期个個]|[周週]年)$)`, 'u')

export const printLike = (sample: string, value: number): string =>
  /\d/u.test(sample) || value > 99 ? String(value) : printChinese(value)

const HOLDS = '召[开開]|[举舉][行办辦]|[开開]好|[筹籌][备備办辦]'
const CITES = '[贯貫][彻徹]|落[实實]|[传傳][达達]|[学學][习習]|根[据據]|按照'
const VERBS = new RegExp(`(${HOLDS})(?![的了])|${CITES}`, 'gu')
const CITED_AFTER = /^\p{Script=Han}{0,9}?(?:精神|[决決][议議]|以[来來]|通[过過]的)/u
/** The name of a meeting, and nothing that belongs to it, such as its 提案. */
const MEETING_ALONE = new RegExp(
  `^(?:\\p{Script=Han}{0,12}[会會][议議]?)?(?:的?(?:${HOLDS})|\\P{Script=Han}|$)`,
  'u',
)

/** Whether the plan looks back on it, and does not hold it. The nearest verb decides. */
function looksBack(before: string, after: string, isSession: boolean): boolean {
  const verb = [...(before.split(/[，,。；;]/u).at(-1) ?? '').slice(-12).matchAll(VERBS)].at(-1)
  if (verb) return verb[1] === undefined
  return CITED_AFTER.test(after) || (isSession && !MEETING_ALONE.test(after))
}

type Proposal = { quote: string; replacement?: string }
type Ordinal = { quote: string; series: string; value: number; isCited: boolean }

const ordinalsOf = (text: string): Ordinal[] =>
  [...text.replace(/《[^《》]*》/gu, ' ').matchAll(ORDINAL)].map(({ 0: quote, index, input }) => {
    const numbered = quote.replace('首', '第一')
    const after = input.slice(index + quote.length, index + quote.length + 20)
    // The sessions of one 届 are a series, whatever the meeting is called.
    const isSession = /[届屆].*次/u.test(quote)
    const name = isSession ? '' : after.slice(0, 3)
    return {
      quote,
      series: numbered.replace(LAST_NUMBER, '').replaceAll('第', '') + name,
      value: numeralValue(LAST_NUMBER.exec(numbered)?.[0] ?? '') ?? 0,
      isCited: looksBack(input.slice(0, index), after, isSession),
    }
  })

/**
 * Finds sessions, editions and anniversaries in one of the plan's `texts`. A replacement assumes that the next plan holds as
 * many of a series as this one, which only a person can confirm.
 */
export function ordinalFinder(texts: readonly string[], years: number): (text: string) => Proposal[] {
  const held = new Set(
    texts.flatMap(ordinalsOf).flatMap(({ series, value, isCited }) => (isCited ? [] : `${series} ${value}`)),
  )
  const stepOf = ({ series, value, isCited }: Ordinal): number => {
    let [first, last] = [value + Number(isCited), value]
    while (held.has(`${series} ${first - 1}`)) first--
    while (held.has(`${series} ${last + 1}`)) last++
    return Math.max(1, last - first + 1)
  }
  const propose = (ordinal: Ordinal): Proposal => {
    const { quote, value } = ordinal
    const replacement = quote
      .replace('首', '第一')
      .replace(LAST_NUMBER, (number) => printLike(number, value + stepOf(ordinal)))
    // Editions and anniversaries come once a year, and sessions may come each term.
    const isNext = years === 1 || (years < 1 && /[次期]$/u.test(quote))
    return isNext && replacement !== quote ? { quote, replacement } : { quote }
  }
  return (text) =>
    [...new Map(ordinalsOf(text).map((one) => [one.quote, one])).values()].map(propose).map((one, _, all) => {
      // Once 一次 has become 二次, only the words before it tell the text's own 二次 apart.
      if (!one.replacement || !all.some(({ replacement }) => replacement === one.quote)) return one
      const lead = text.slice(0, text.indexOf(one.quote)).match(/\p{L}{1,2}$|.$/u)?.[0] ?? ''
      return { quote: lead + one.quote, replacement: lead + one.replacement }
    })
}
