import type { Block } from '../../plan/block.ts'
import { englishDate } from '../phrases/english.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { pad, yearOf } from '../phrases/years.ts'
import { narrow, valueOf } from '../../plan/numerals.ts'

/** What a text says of itself: its title, the date under it. (Its period: period.ts.) */

/** So many lines before and behind a plan's tasks say whose it is, for when and of which day. */
const FIRST_LINES = 48
const LAST_LINES = 12

/** The lines in which a text says that; a key in any other one asks nothing of them. */
export const frontMatterLines = (
  blocks: readonly Block[],
  isInSchedule: (block: Block) => boolean = () => false,
): string[] =>
  (blocks.length <= FIRST_LINES + LAST_LINES
    ? blocks
    : [...blocks.slice(0, FIRST_LINES), ...blocks.slice(-LAST_LINES)]
  ).map((block) => (isInSchedule(block) ? '' : block.text))

/** Years up to this one are counted from that of the Republic. */
const LAST_OF_REPUBLIC = 200
const SIGNED =
  /^(?!.*时间\s?[:：])(?:[^\d二〇○零]{0,24}?)((?:19|20)\d\d|1[01]\d(?=\s*年)|二[〇零○0oOＯ][〇零○0oOＯ一二三四五六七八九]{2}|民国(?:\d{2,3}|[一二三四五六七八九〇零]{2,3}))\s*[年.\-/]\s*(\d{1,2}|元|[一二三四五六七八九十]{1,2})\s*[月.\-/]?(?:\s*(\d{1,2}|[一二三四五六七八九十]{1,3})\s*[日号號]?)?(?:印发|制定|制订|修订|通过|公布|发布|\s+\p{Script=Han}{2,20})?$/u

/** The date under the signature: the last short line that is a date. */
export function signedOnIn(words: readonly string[]): string | null {
  for (const line of words.slice(-8).toReversed()) {
    const match = line.length > 40 ? null : SIGNED.exec(toSimplified(narrow(line.trim())))
    if (match?.[1] === undefined || match[2] === undefined) {
      const english = line.length > 60 ? null : englishDate(line.trim())
      if (english !== null) return english
      continue
    }
    const counted = yearOf(match[1].replace(/^民国/u, ''))
    const year = counted === null || counted > LAST_OF_REPUBLIC ? counted : counted + 1911
    const month = match[2] === '元' ? 1 : valueOf(match[2])
    const day = match[3] === undefined ? null : valueOf(match[3])
    if (year === null || month === null || month < 1 || month > 12) continue
    return `${year}-${pad(month)}${day === null || day > 31 ? '' : `-${pad(day)}`}`
  }
  return null
}

/**
 * The date of the letter that a plan came with (现将要点印发给你们。 / 某工会 / 2026年2月18日 / the plan), or of the signature
 * right under its title (工作方案 / 某工会 / 2026年2月18日).
 */
export function issuedOn(title: string | null, words: readonly string[]): string | null {
  const at = words.findIndex((line) => titleOf(line) === title)
  const letter = words.slice(0, at)
  if (letter.some((line) => /印[发發]/u.test(line))) return signedOnIn(letter)
  const [name = '', date = ''] = at < 0 ? [] : words.slice(at + 1, at + 3)
  return /^[\p{Script=Han}]{2,24}$/u.test(name) ? signedOnIn([date]) : null
}

/** A longer line is no title. */
const LONGEST_TITLE = 80

/** A title without a collector's number (篇二, 第一篇：). */
export function titleOf(line: string): string {
  if (line.length > LONGEST_TITLE) return line
  return line
    .replace(/^【(?:精华|精品|推荐|必备|热门|实用|优选|最新|荐)】\s*/u, '')
    .replace(/^(?:第?[一二三四五六七八九十\d]{1,3}篇|篇[一二三四五六七八九十\d]{1,3})\s*[:：、.]?\s*/u, '')
    .replace(
      /(?:\s*[(（](?:[一二三四五六七八九十]{1,2}|\d{1,2})[)）]|\s*[(（【]?篇\s?[一二三四五六七八九十\d]{1,3}[)）】]?|\s*(?:范文)?第?[一二三四五六七八九十\d]{1,3}篇|\s*[【(（]第[一二三四五六七八九十\d]{1,3}篇[】)）]|\s+\d|(?<=[划劃畫案点點结結排])[一二三四五六七八九十\d])$/u,
      '',
    )
    .replace(/^《([^《》]+)》$/u, '$1')
    .replace(/_第\s?\d{1,3}\s?页$/u, '')
    .replace(/\s+\d{2,4}(?:[、.\-/年]\d{1,2}[、.\-/月]\d{1,2}[日號号]?|[.年](?:1[0-2]|0?[1-9])月?)$/u, '')
    .trim()
}

/** 工会工作计划（精选21篇）: what a collector calls a page, and no plan's own name. */
export const isCollectionTitle = (line: string): boolean =>
  /(?:精选|汇总|汇编|集锦|合集|大全|集合|推荐|通用|必备|模板|范文|热门|实用|共)\s?[\d一二三四五六七八九十]{1,3}\s?篇/u.test(
    toSimplified(line),
  )
