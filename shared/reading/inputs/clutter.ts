/** Finds the lines of a copied web page that are not the plan's: menus, bylines, notices and related links. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type BlockLabel, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isTitle, signingMonthLine } from '../reader/lines.ts'
import { TABLE, toSimplified } from '../reader/text.ts'
import { monthHeadingOf } from '../reader/values.ts'
import {
  isAlwaysClutter,
  isFootClutter,
  isFootNeighbour,
  isHeadClutter,
  isHeadNeighbour,
  isIntroduction,
} from './clutterLines.ts'
import { isHead } from './collection.ts'

/** A line that says that titles of other pages follow, and such a title. */
const OTHERS =
  /(?:^[【[]?|[】”划案结点]的?)相关(?:文章|范文|推荐|阅读|热词)[】\]]?[:：]?$|^(?:推荐阅读|猜你喜欢|热门(?:文章|推荐|范文)|最新文章)[:：]?$/u
const TITLE = /^[^。；;：:]{4,40}$/u
const KIND =
  /计划|計劃|計畫|方案|总结|總結|要点|要點|范文|報告|报告|讲话|心得|主持词|策划书|发言稿|演讲稿|倡议书|通知|制度/u

/** The titles of other pages that a text ends with, below a line that says so; none where anything else follows. */
function titlesAtEnd(lines: readonly string[]): number[] {
  const from = lines.findLastIndex((line) => OTHERS.test(line))
  const rest = from < 0 ? [] : lines.flatMap((line, at) => (at > from && line !== '' ? [at] : []))
  const areTitles = rest.every((at) => {
    const line = lines[at] ?? ''
    return (
      isAlwaysClutter(line) ||
      isFootClutter(line) ||
      isFootNeighbour(line) ||
      (TITLE.test(line) && KIND.test(line))
    )
  })
  return areTitles && rest.length > 0 ? [from, ...rest] : []
}

const TEASER = /(?:\.{3}|…)$/u

/** Titles and truncated openings of other pages, after the signature. */
function teasersAtEnd(lines: readonly string[]): number[] {
  const from = signingMonthLine(lines) + 1
  const rest = from === 0 ? [] : lines.slice(from)
  const areTeasers =
    rest.some((line) => TEASER.test(line)) &&
    rest.every((line) => line === '' || TEASER.test(line) || TITLE.test(line))
  return areTeasers ? rest.flatMap((line, at) => (line === '' ? [] : [from + at])) : []
}

/** A line with words, by its number from 0. */
type Line = { at: number; text: string }

const LONGEST_TITLE = 60

/** A sentence, a numbered line, a month or a table. A site's lines are before the first or after the last. */
const isBody = (text: string): boolean =>
  text === TABLE ||
  text.length > LONGEST_TITLE ||
  /[。；;]|[a-z]\.$|^(?:活动|会议)?地点/u.test(text) ||
  typedNumber(text) !== null ||
  monthHeadingOf(text) !== null

const pairsOf = (text: string): string[] => Array.from(text.slice(1), (_, at) => text.slice(at, at + 2))

/** Most of the shorter title recurs in the longer, and both name the same years. */
function isSameTitle(one: string, other: string): boolean {
  const [shorter = '', longer = ''] = [one, other].toSorted((a, b) => a.length - b.length)
  const pairs = pairsOf(shorter)
  const shared = pairs.filter((pair) => longer.includes(pair)).length
  return (
    shorter.length >= 4 &&
    3 * shared >= 2 * pairs.length &&
    String(one.match(/\d{4}/gu)) === String(other.match(/\d{4}/gu))
  )
}

const MAX_MENU_ENTRY = 8

/** A menu that was copied with one entry to a line: short lines from 首页 on, or above the breadcrumb. */
function menuColumn(head: readonly Line[]): Line[] {
  const isEntry = ({ text }: Line): boolean => text.length <= MAX_MENU_ENTRY && !isTitle(text)
  const breadcrumb = head.findIndex(
    ({ text }) => /位置\s?[:：]|^首页\s?[>»›]/u.test(text) && isAlwaysClutter(text),
  )
  if (breadcrumb >= 0)
    return head.slice(0, breadcrumb).filter(({ text }) => text.length <= MAX_MENU_ENTRY || !KIND.test(text))
  const start = head.findIndex(({ text }) => /^(?:网站)?首页$/u.test(text))
  const rest = start < 0 ? [] : head.slice(start)
  const end = rest.findIndex((line) => !isEntry(line))
  return rest.slice(0, Math.max(0, end))
}

/** Adds the clutter before a plan's first sentence. `next` is that sentence, or a title such as 工作计划篇一. */
function addHead(head: readonly Line[], next: Line | undefined, found: Set<number>): void {
  for (const { at, text } of head) if (isHeadClutter(text) || isIntroduction(text)) found.add(at)
  for (const { at } of menuColumn(head)) found.add(at)
  for (const lines of [head, head.toReversed()])
    for (const [index, { at, text }] of lines.entries())
      if (found.has(lines[index - 1]?.at ?? -1) && isHeadNeighbour(text)) found.add(at)
  // The page's title is above its byline, and the plan's own title below.
  const [title, second = next] = head.filter(({ at }) => !found.has(at))
  if (title === undefined || second === undefined) return
  const isParted = head.some(({ at }) => at > title.at && at < second.at)
  const isTitleAgain =
    (second !== next || isHead(second.text)) &&
    !/[，,]|[:：]$/u.test(second.text) &&
    isSameTitle(title.text, second.text)
  if (title.text === second.text || (isParted && isTitleAgain)) found.add(title.at)
}

function addFoot(foot: readonly Line[], above: Line | undefined, found: Set<number>): void {
  for (const [index, { at, text }] of foot.entries()) {
    const previous = foot[index - 1] ?? above
    const isBelowClutter = previous !== undefined && found.has(previous.at)
    // 报名网址： introduces the address below it.
    const isIntroduced = !isBelowClutter && /[:：]$/u.test(previous?.text ?? '')
    if (!isIntroduced && (isFootClutter(text) || (isBelowClutter && isFootNeighbour(text)))) found.add(at)
  }
}

/** The lines of a text, by number from 0, that a web page put around a plan. */
export function clutterIn(text: string): number[] {
  const all = text.split('\n').map((line) => toSimplified(line.trim()))
  const found = new Set([...titlesAtEnd(all), ...teasersAtEnd(all)])
  // Each plan of a collection has its own head and foot.
  const plans: Line[][] = [[]]
  const starts: Line[] = []
  for (const [at, text] of all.entries()) {
    if (text === '') continue
    if (isHead(text)) {
      starts.push({ at, text })
      plans.push([])
      continue
    }
    plans.at(-1)?.push({ at, text })
    if (isAlwaysClutter(text)) found.add(at)
  }
  for (const [index, lines] of plans.entries()) {
    const isOwn = ({ at, text }: Line): boolean => !found.has(at) && isBody(text)
    const first = lines.findIndex(
      (line) => isOwn(line) && !isHeadClutter(line.text) && !isIntroduction(line.text),
    )
    addHead(
      first < 0 ? lines : lines.slice(0, first),
      lines[first] ?? (starts.length === 1 ? starts[index] : undefined),
      found,
    )
    const last = lines.findLastIndex((line) => isOwn(line) && !isFootClutter(line.text))
    addFoot(lines.slice(last + 1), lines[last], found)
  }
  return [...found].sort((a, b) => a - b)
}

/** 工会工作计划（精选3篇）: how many a collector put under one title; of a title that is not numbered, at its end. */
const COUNTED =
  /(?<=计划|計劃|計畫|方案|总结|總結|要点|要點|范文|安排)\s?(?:[（(【[]\s?(?:精选|通用版?|推荐|必备|实用|优秀|优选|热门|最新|汇总|合集|大全|集锦|锦集|精選)\s?(?:[一二三四五六七八九十\d]{1,3}\s?篇)?\s?[)）】\]]|(?:精选|通用|推荐|必备|实用|优秀|优选|热门|最新|汇总|合集|集锦|锦集|精選)\s?[一二三四五六七八九十\d]{1,3}\s?篇|[（(]\s?(?:共|全)?\s?[一二三四五六七八九十\d]{1,3}\s?篇\s?[)）])$/u

/** What a collector put behind the title that a text begins with; null for nothing. */
export function countedTitle(
  text: string,
  numbers = clutterIn(text),
): { line: number; words: string } | null {
  const lines = text.split('\n')
  const clutter = new Set(numbers)
  const line = lines.findIndex((words, at) => words.trim() !== '' && !clutter.has(at))
  const title = lines[line]?.trim() ?? ''
  if (title.length > LONGEST_TITLE || typedNumber(title) !== null) return null
  const words = COUNTED.exec(title)?.[0]
  return words === undefined ? null : { line, words }
}

/** The clutter that is left in a plan's blocks, each from `start` to its end. Tables count as the plan's own. */
export function clutterBlocks(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
): { block: Block; start: number }[] {
  const lines = blocks.map(({ kind, text }, index) =>
    kind === 'cell' ? TABLE : (labels[index]?.number ?? '') + text,
  )
  const text = lines.map((line) => line.replaceAll('\n', ' ')).join('\n')
  const numbers = clutterIn(text)
  const counted = countedTitle(text, numbers)
  const found = new Set(numbers)
  return blocks.flatMap((block, index) => {
    if (index === counted?.line) return [{ block, start: block.text.lastIndexOf(counted.words) }]
    return found.has(index) && block.kind !== 'cell' ? [{ block, start: 0 }] : []
  })
}
