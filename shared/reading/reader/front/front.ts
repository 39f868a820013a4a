import type { Block } from '#shared/plan/blocks/block.ts'
import { narrow, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { oneOf, pattern, words } from '../text/patterns.ts'
import { englishDate } from '../phrases/english.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { FULL_YEAR, MINGUO_OFFSET, twoDigits, yearOfDigits } from '../values/time/years.ts'

/** A plan's title and signing date. Its period is read in period.ts and its organisation in organisation.ts. */

/** The organisation, period and date are looked for only in this many lines at each end of a plan. */
const FIRST_LINES = 48
const LAST_LINES = 12

/** The text of those lines, with schedule cells blanked. Edits elsewhere cannot affect the front matter. */
export const frontMatterLines = (
  blocks: readonly Block[],
  isInSchedule: (block: Block) => boolean = () => false,
): string[] =>
  (blocks.length <= FIRST_LINES + LAST_LINES
    ? blocks
    : [...blocks.slice(0, FIRST_LINES), ...blocks.slice(-LAST_LINES)]
  ).map((block) => (isInSchedule(block) ? '' : block.text))

const MAX_MINGUO_YEAR = 200
const SIGNING_YEAR = oneOf(
  FULL_YEAR,
  /1[01]\d(?=\s*年)/u,
  /二[〇零○0oOＯ][〇零○0oOＯ一二三四五六七八九]{2}/u,
  /民国(?:\d{2,3}|[一二三四五六七八九〇零]{2,3})/u,
)
const MONTH = /\s*(\d{1,2}|元|[一二三四五六七八九十]{1,2})\s*[月.\-/]?/u
const DAY = /\s*(\d{1,2}|[一二三四五六七八九十]{1,3})\s*[日号號]?/u
const AFTER_DATE = words`印发 制定 制订 修订 通过 公布 发布 \s+\p{Script=Han}{2,20}`
/** A date with at most a name before or after it: 校工会 2026年3月5日. Not the time of an event (时间：…). */
const SIGNING_DATE = pattern`
  ^(?!.*时间\s?[:：])[^\d二〇○零]{0,24}?(${SIGNING_YEAR})\s*[年.\-/]${MONTH}${DAY}?${AFTER_DATE}?$`

/** 2、评比时间: the date below it is an event's. */
export const announcesTime = (line = ''): boolean => line.length <= 12 && /[时時]\s*[间間][：:]?$/u.test(line)

/** The signing date: the last short line that is a date. */
export function signedOnIn(lines: readonly string[]): string | null {
  for (const [index, line] of [...lines.entries()].slice(-8).toReversed()) {
    if (announcesTime(lines[index - 1])) continue
    const match = line.length > 40 ? null : SIGNING_DATE.exec(toSimplified(narrow(line.trim())))
    if (match?.[1] === undefined || match[2] === undefined) {
      const english = line.length > 60 ? null : englishDate(line.trim())
      if (english !== null) return english
      continue
    }
    const written = yearOfDigits(match[1].replace(/^民国/u, ''))
    const year = written === null || written > MAX_MINGUO_YEAR ? written : written + MINGUO_OFFSET
    const month = match[2] === '元' ? 1 : numeralValue(match[2])
    const day = match[3] === undefined ? null : numeralValue(match[3])
    if (year === null || month === null || month < 1 || month > 12) continue
    return `${year}-${twoDigits(month)}${day === null || day > 31 ? '' : `-${twoDigits(day)}`}`
  }
  return null
}

/**
 * The date of a cover letter (现将要点印发给你们。 / 某工会 / 2026年2月18日 / the plan), or of a byline directly under
 * the title (工作方案 / 某工会 / 2026年2月18日).
 */
export function issuedOn(title: string | null, lines: readonly string[]): string | null {
  const at = lines.findIndex((line) => cleanedTitle(line) === title)
  const letter = lines.slice(0, at)
  if (letter.some((line) => /印[发發]/u.test(line))) return signedOnIn(letter)
  const [name = '', date = ''] = at < 0 ? [] : lines.slice(at + 1, at + 3)
  return /^[\p{Script=Han}]{2,24}$/u.test(name) ? signedOnIn([date]) : null
}

const MAX_TITLE_LENGTH = 80
const NUMBER = /[一二三四五六七八九十\d]{1,3}/u
/** What sites that collect sample plans add to a title. */
const PROMOTION = /^【(?:精华|精品|推荐|必备|热门|实用|优选|最新|荐)】\s*/u
const LEADING_SAMPLE_NUMBER = pattern`^(?:第?${NUMBER}篇|篇${NUMBER})\s*[:：、.]?\s*`
/** （二）, 篇三, 范文第2篇, 【第3篇】, and a bare number: 工作计划2. */
const SAMPLE_NUMBERS = [
  /\s*[(（](?:[一二三四五六七八九十]{1,2}|\d{1,2})[)）]/u,
  pattern`\s*[(（【]?篇\s?${NUMBER}[)）】]?`,
  pattern`\s*(?:范文)?第?${NUMBER}篇`,
  pattern`\s*[【(（]第${NUMBER}篇[】)）]`,
  /\s+\d|(?<=[划劃畫案点點结結排])[一二三四五六七八九十\d]/u,
]
const TRAILING_SAMPLE_NUMBER = pattern`${SAMPLE_NUMBERS}$`
const PAGE_NUMBER = /_第\s?\d{1,3}\s?页$/u
const TRAILING_DATE = /\s+\d{2,4}(?:[、.\-/年]\d{1,2}[、.\-/月]\d{1,2}[日號号]?|[.年](?:1[0-2]|0?[1-9])月?)$/u

/** A title on one line, without sample numbers (篇二, 第一篇：), book title marks, page number and date. */
export function cleanedTitle(lines: string): string {
  const line = lines.includes('\n')
    ? lines
        .split('\n')
        .map((one) => one.trim())
        .join(/\p{Script=Han}/u.test(lines) ? '' : ' ')
    : lines
  if (line.length > MAX_TITLE_LENGTH) return line
  return line
    .replace(PROMOTION, '')
    .replace(LEADING_SAMPLE_NUMBER, '')
    .replace(TRAILING_SAMPLE_NUMBER, '')
    .replace(/^《([^《》]+)》$/u, '$1')
    .replace(PAGE_NUMBER, '')
    .replace(TRAILING_DATE, '')
    .trim()
}

/** Whether a line is the title of a page of samples, not of a plan: 工会工作计划（精选21篇）. */
export const isCollectionTitle = (line: string): boolean =>
  /(?:精选|汇总|汇编|集锦|合集|大全|集合|推荐|通用|必备|模板|范文|热门|实用|共)\s?[\d一二三四五六七八九十]{1,3}\s?篇/u.test(
    toSimplified(line),
  )
