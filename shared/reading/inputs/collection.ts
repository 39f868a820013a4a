import { cut } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { cleanedTitle } from '../reader/frontMatter.ts'
import { isTitle } from '../reader/lines.ts'
import { TABLE } from '../reader/text.ts'
import type { DocumentText } from './docx/document.ts'

/** A line that begins one of several plans in a text: 工会工作计划篇二, 第三篇：…, 【篇4】, 社区工作计划5. */
const HEAD =
  /^[【[（(]?\s?(?:[^，。；]{0,40}?篇\s?([一二三四五六七八九十]{1,3}|\d{1,2})|第([一二三四五六七八九十]{1,3}|\d{1,2})篇|范文\s?([一二三四五六七八九十]{1,3}|\d{1,2})|[^，。；\d]{4,40}(?:计划|計劃|計畫|方案|总结|要点)\s?[（(]?(\d{1,2})[)）]?)\s?(?:[】\])）]\s?.{0,40}|[:：、\s].{0,40})?$/u

const LONGEST_HEAD = 60

/** Whether a line begins one of several plans. */
export const isHead = (line: string): boolean => numberOf(line) !== null

const numberOf = (line: string): number | null => {
  const match = line.length > LONGEST_HEAD ? null : HEAD.exec(line)
  const written = match?.slice(1).find((part) => part !== undefined)
  return written === undefined ? null : numeralValue(written)
}

/** The first line of a numbered plan: its title, if that is above a bare number (某某计划 / 篇一). */
function startOf(lines: readonly string[], head: number, after: number): number {
  if (cleanedTitle(lines[head]?.trim() ?? '') !== '') return head
  const beside = (step: 1 | -1): number => {
    let at = head + step
    while (lines[at]?.trim() === '') at += step
    return at
  }
  const above = beside(-1)
  const isAbove = above > after && isTitle(lines[above]?.trim() ?? '')
  return isAbove && !isTitle(lines[beside(1)]?.trim() ?? '') ? above : head
}

const YEAR = /(?:19|20)\d\d|[二〇零一二三四五六七八九]{4}/u

/**
 * The first lines of consecutive plans whose titles differ only in the year, and whose numbering restarts. An
 * identical title starts no plan: it repeats below a table of contents.
 */
function titledHeads(lines: readonly string[], marked: DocumentText['marked'] = new Map()): number[] {
  const titles = lines.flatMap((line, at) => {
    const title = line.length > LONGEST_HEAD ? '' : line.trim()
    return YEAR.test(title) && isTitle(title) ? [{ at, title, name: title.replace(YEAR, '') }] : []
  })
  const plans = titles.flatMap((title, index) => {
    for (let below = title.at + 1; below < (titles[index + 1]?.at ?? lines.length); below++) {
      const number = typedNumber(lines[below]?.trim() ?? '')
      const begins = number?.level ?? marked.get(below)
      if (begins !== undefined) return (number?.value ?? 1) === 1 ? [{ ...title, begins }] : []
    }
    return []
  })
  const alike = plans.filter(({ name, begins }) => name === plans[0]?.name && begins === plans[0].begins)
  return new Set(alike.map(({ title }) => title)).size < alike.length ? [] : alike.map(({ at }) => at)
}

/** A document with only some of its lines, and what it knows of them under their new numbers. All tables stay. */
function keepLines(
  { text, tables, marked, marks, aligns, images, files }: DocumentText,
  isKept: (line: number) => boolean,
): DocumentText {
  const lines = text.split('\n')
  const places = new Map<number, number>()
  for (const line of lines.keys()) if (isKept(line)) places.set(line, places.size)
  const renumbered = <T>(known: ReadonlyMap<number, T> = new Map()): Map<number, T> =>
    new Map(
      [...known].flatMap(([line, value]) => {
        const place = places.get(line)
        return place === undefined ? [] : [[place, value] as const]
      }),
    )
  return {
    text: lines.filter((_, line) => places.has(line)).join('\n'),
    tables,
    marked: renumbered(marked),
    marks: renumbered(marks),
    aligns: renumbered(aligns),
    images: renumbered(images),
    files,
  }
}

/** The lines of a document from one to before another, with their tables. */
function slice(document: DocumentText, from: number, to: number): DocumentText {
  const { text, tables, passed = [] } = document
  const lines = text.split('\n')
  const tablesAbove = (end: number): number => lines.slice(0, end).filter((line) => line === TABLE).length
  const isKept = (line: number): boolean => line >= from && line < to
  return {
    ...keepLines(document, isKept),
    tables: tables.slice(tablesAbove(from), tablesAbove(to)),
    passed: passed.filter(isKept).map((line) => line - from),
  }
}

/**
 * Splits a collection into its plans, each from its numbered line or its title, and the text before the first. A
 * document with one plan is returned whole.
 */
export function plansIn(document: DocumentText): DocumentText[] {
  const passed = new Set(document.passed)
  const lines = document.text.split('\n').map((line, at) => (passed.has(at) ? '' : line))
  const numbered: number[] = []
  let last = 0
  for (const [index, line] of lines.entries()) {
    const number = numberOf(line.trim())
    if (number === null || number !== last + 1) continue
    last = number
    numbered.push(startOf(lines, index, numbered.at(-1) ?? -1))
  }
  const heads = numbered.length < 2 ? titledHeads(lines, document.marked) : numbered
  if (heads.length < 2) return [document]
  const ends = [...heads.slice(1), lines.length]
  const preface = slice(document, 0, heads[0] ?? 0)
  return [
    ...(preface.text.trim() === '' ? [] : [preface]),
    ...heads.map((from, index) => slice(document, from, ends[index] ?? lines.length)),
  ]
}

/** A document without the words that a line ends with. */
export function withoutEnd(
  { text, marks, ...document }: DocumentText,
  { line, words }: { line: number; words: string },
): DocumentText {
  const lines = text.split('\n')
  const end = (lines[line] ?? '').lastIndexOf(words)
  const kept = cut({ words: lines[line] ?? '', marks: marks?.get(line) ?? [] }, 0, end)
  lines[line] = kept.words
  return { ...document, text: lines.join('\n'), marks: new Map([...(marks ?? []), [line, kept.marks]]) }
}

/** A document without these lines, by number from 0. */
export function withoutLines(document: DocumentText, numbers: readonly number[]): DocumentText {
  const gone = new Set(numbers)
  return keepLines(document, (line) => !gone.has(line))
}
