/** Compares revised lines with a plan's, whatever their numbers, spacing and month spelling. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { similarity } from '#shared/plan/compare/similarity.ts'
import { at } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'
import { alignTexts, unpairedRanges, type Pair } from './align.ts'
import type { Printed } from './base.ts'
import { monthsOfHeadingLine, splitNumber } from './newBlocks.ts'
import { isCaption, type PlanLines } from './planLines.ts'
import type { WordBlock } from './wordBody.ts'

/** Enough to pair a rewritten paragraph, once its neighbours have been paired. */
const REWRITTEN = 0.12
const SAME_LINE = 0.4
/** A caption is short, so a paragraph about the same event shares words with it, but fewer than this. */
const SAME_CAPTION = 0.6
const MAX_TITLE_LENGTH = 40

/** One line of a block that may have several. `number` is drawn or typed before `text`, and `lead` is white space. */
export type Unit = { line: Printed; lead: string; number: string; text: string }

export const unitsOf = (printed: readonly Printed[]): Unit[] =>
  printed.flatMap((line) => {
    if (line.rows || line.index < 0) return { line, lead: '', number: '', text: line.text }
    return [...line.text.matchAll(/(\s*)(\S(?:[^\n]*\S)?)/gu)].map(([, lead = '', part = ''], index) => {
      const number = index === 0 && line.prefix !== '' ? line.prefix : splitNumber(part)[0]
      return { line, lead, number, text: part.slice(number.length) }
    })
  })

/** Spaces matter between Latin letters and between digits only. */
export const withoutSpacing = (text: string): string =>
  text.replace(/(?<![a-z\d])\s+|\s+(?![a-z\d])/giu, '').replace(/\s+/gu, ' ')

const PLAIN_MONTH = /^[\d一二三四五六七八九十]+\s?月份?[：:]?$/u
const comparable = (text: string): string => withoutSpacing(text).replace(/(?<=.)[：:]$/u, '')

/** What is compared of a line: not its number, a closing colon or the spelling of a month heading. */
export const comparedLineKey = (text: string): string =>
  (PLAIN_MONTH.test(text) ? monthsOfHeadingLine(text)?.concat('月') : null) ??
  comparable(splitNumber(text)[1])

export const unitKey = ({ line, number, text }: Unit): string =>
  line.prefix !== '' && number === line.prefix ? comparable(text) : comparedLineKey(number + text)

/** Pairs a table only with a table, and a month heading only with one, or with a line much like it. */
export function pairUnits(units: readonly Unit[], blocks: readonly WordBlock[]): Pair[] {
  const [before, after] = [units.map(unitKey), blocks.map(({ text }) => comparedLineKey(text))]
  const isSameKind = ([a, b]: Pair): boolean => {
    const [{ line }, { rows, text }] = [at(units, a), at(blocks, b)]
    if (line.rows || rows) return !line.rows === !rows
    return (
      !monthsOfHeadingLine(line.text) === !monthsOfHeadingLine(text) || similarity(line.text, text) >= 0.5
    )
  }
  const pairs = alignTexts(before, after).filter(isSameKind)
  for (const gap of unpairedRanges(pairs, before.length, after.length))
    for (const [a, b] of alignTexts(before.slice(...gap.before), after.slice(...gap.after), REWRITTEN))
      pairs.push([gap.before[0] + a, gap.after[0] + b])
  return pairs.filter(isSameKind).sort(([a], [b]) => a - b)
}

/** The revised line with the plan's number, unless it brings its own: the plan has none there, or one of another level. */
export function withPlanNumber({ number, text }: Unit, revised: string): string {
  const typed = typedNumber(revised)
  if (typed !== null && typed.level !== typedNumber(number)?.level) return revised
  if (comparedLineKey(number + text) === comparedLineKey(revised)) return number + text
  return typed === null && number !== '' && revised.startsWith(number)
    ? revised
    : number + splitNumber(revised)[1]
}

/**
 * Each block's line of the plan, wherever it was: equal ones, then the most alike. A part mostly keeps its order, so
 * there its neighbours also identify a line that repeats or was rewritten.
 */
export function partnersOf(
  { body, printed }: PlanLines,
  blocks: readonly WordBlock[],
  isPart: boolean,
): Map<WordBlock, Unit> {
  const units = unitsOf(printed).filter(({ line }) => line.index >= 0)
  const partners = new Map<WordBlock, Unit>()
  const taken = new Set<Unit>()
  const take = ({ block, unit }: { block: WordBlock; unit: Unit }): void => {
    if (partners.has(block) || taken.has(unit) || !unit.line.rows !== !block.rows) return
    partners.set(block, unit)
    taken.add(unit)
  }
  const inOrder = (isPart ? pairUnits(units, blocks) : []).map(([a, b]) => ({
    unit: at(units, a),
    block: at(blocks, b),
  }))
  for (const pair of inOrder) if (unitKey(pair.unit) === comparedLineKey(pair.block.text)) take(pair)
  const equal = Map.groupBy(units, unitKey)
  for (const block of blocks)
    for (const unit of equal.get(comparedLineKey(block.text)) ?? []) take({ block, unit })
  const likeness = (unit: Unit, block: WordBlock): number => {
    const { line, number } = unit
    const { type, attrs } = at(body, line.index)
    const level = typedNumber(block.text)?.level
    if (!line.rows !== !block.rows) return 0
    if (attrs['level'] === 0 && block === blocks[0] && !level && block.text.length <= MAX_TITLE_LENGTH)
      return 1
    if ((type === NODES.heading || level === 1) && level !== typedNumber(number + unit.text)?.level) return 0
    const score = similarity(unitKey(unit), comparedLineKey(block.text))
    return isCaption(body, line) && score < SAME_CAPTION ? 0 : score
  }
  const free = units.filter((unit) => !taken.has(unit))
  const candidates = blocks
    .filter((block) => !partners.has(block))
    .flatMap((block) => free.map((unit) => ({ block, unit, score: likeness(unit, block) })))
    .filter(({ score }) => score >= SAME_LINE)
  for (const pair of candidates.sort((a, b) => b.score - a.score)) take(pair)
  for (const pair of inOrder) if (!isCaption(body, pair.unit.line)) take(pair)
  return partners
}
