import { narrow } from '#shared/plan/numbering/numerals.ts'

/** Normalised text, and the source offset of each of its offsets. */
export type Normalized = { text: string; sourceOffset: (offset: number) => number }

/** A month padded to the width of its neighbours: 三 月, 十 一 月 份. */
const PADDED_MONTH =
  /(?:十[^\S\t\n]{1,4})?[\d一二三四五六七八九十元][^\S\t\n]{1,6}月(?:[^\S\t\n]{0,4}份|(?!\p{Script=Han}))/gu

/** Running text with half-width digits and without the padding inside months. */
export function normalizeText(source: string): Normalized {
  const narrowed = narrow(source)
  if (!/\s月/u.test(narrowed)) return { text: narrowed, sourceOffset: (offset) => offset }
  const padding = new Set<number>()
  for (const month of narrowed.matchAll(PADDED_MONTH))
    for (const space of month[0].matchAll(/\s/gu)) padding.add(month.index + space.index)
  const kept = Array.from({ length: source.length }, (_, at) => at).filter((at) => !padding.has(at))
  return {
    text: kept.map((at) => narrowed[at]).join(''),
    sourceOffset: (offset) => kept[offset] ?? source.length,
  }
}

type Spelling = { name: string; pattern: RegExp; replacement: string; example: [string, string] }

/** Applied in order, and only to text known to be a time: elsewhere 2026.3 may be an amount. */
export const TIME_SPELLINGS: readonly Spelling[] = [
  {
    name: 'vertical text',
    pattern: /(?<=(?:^|\s)\S|^\d\d)\s+(?=\S(?:\s|$))(?!\d)|(?<=^1)\n(?=[012]\n月)/gu,
    replacement: '',
    example: ['十\n二\n月', '十二月'],
  },
  {
    name: 'year, month and day',
    pattern: /(?<![\d.])(20\d\d)([-－./／])0?(1[0-2]|[1-9])\2(?:0?)(3[01]|[12]\d|[1-9])(?![\d月])日?/gu,
    replacement: '$1年$3月$4日',
    example: ['2027-04-09', '2027年4月9日'],
  },
  {
    name: 'range of months in a year',
    pattern: /^(20\d\d)[./]0?(1[0-2]|[1-9])\s?[-—–~～至]\s?0?(1[0-2]|[1-9])月?$/gu,
    replacement: '$1年$2-$3月',
    example: ['2027.4-6', '2027年4-6月'],
  },
  {
    name: 'year and month',
    pattern: /(?<![\d.])(20\d\d)[-－./／]0?(1[0-2]|[1-9])(?![\d./])月?/gu,
    replacement: '$1年$2月',
    example: ['2027/04', '2027年4月'],
  },
  {
    name: 'digits only, with a day',
    pattern: /^(20\d\d)(?:0([1-9])|(1[0-2]))(?:0([1-9])|([12]\d|3[01]))$/gu,
    replacement: '$1年$2$3月$4$5日',
    example: ['20270409', '2027年4月9日'],
  },
  {
    name: 'digits only',
    pattern: /^(20\d\d)(?:0([1-9])|(1[0-2]))$/gu,
    replacement: '$1年$2$3月',
    example: ['202704', '2027年4月'],
  },
  {
    name: 'month first',
    pattern: /^0?(1[0-2]|[1-9])[-./](1[3-9]|2\d|3[01])[-./](20\d\d)$/gu,
    replacement: '$3年$1月$2日',
    example: ['04/19/2027', '2027年4月19日'],
  },
  {
    name: 'day first',
    pattern: /^(1[3-9]|2\d|3[01])[-./]0?(1[0-2]|[1-9])[-./](20\d\d)$/gu,
    replacement: '$3年$2月$1日',
    example: ['19/04/2027', '2027年4月19日'],
  },
  {
    name: 'end of a range without its year',
    pattern: /(?<=日\s?[-—–~～至]{1,2}\s?)0?(1[0-2]|[1-9])[./](\d{1,2})$/gu,
    replacement: '$1月$2日',
    example: ['2027.4.9-5.6', '2027年4月9日-5月6日'],
  },
]

/** A time cell or label in the spelling that the date grammar reads. */
export const normalizeTime = (source: string): string =>
  TIME_SPELLINGS.reduce(
    (text, { pattern, replacement }) => text.replace(pattern, replacement),
    narrow(source.trim()),
  )
