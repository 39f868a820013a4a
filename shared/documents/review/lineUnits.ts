/** Compares revised lines with a plan's, whatever their numbers, spacing and month spelling. */
import { typedNumber } from '#shared/plan/numbering.ts'
import { at } from '#shared/text/merge/node.ts'
import { alignTexts, gapsOf, type Pair, similarity } from './align.ts'
import type { Printed } from './base.ts'
import { monthsOf } from './newBlocks.ts'
import type { WordBlock } from './wordBody.ts'

/** Enough to pair a rewritten paragraph, once its neighbours have been paired. */
const REWRITTEN = 0.12
const BULLET = /^[•·●▪]\s*/u

/** A line's number or bullet, and the rest. */
export function splitNumber(text: string): [number: string, rest: string] {
  const number = BULLET.exec(text)?.[0] ?? typedNumber(text)?.text ?? ''
  return [number, text.slice(number.length).trim()]
}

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
export const lineKey = (text: string): string =>
  (PLAIN_MONTH.test(text) ? monthsOf(text)?.concat('月') : null) ?? comparable(splitNumber(text)[1])

export const unitKey = ({ line, number, text }: Unit): string =>
  line.prefix !== '' && number === line.prefix ? comparable(text) : lineKey(number + text)

/** Pairs a table only with a table, and a month heading only with one, or with a line much like it. */
export function pairUnits(units: readonly Unit[], blocks: readonly WordBlock[]): Pair[] {
  const [before, after] = [units.map(unitKey), blocks.map(({ text }) => lineKey(text))]
  const isSameKind = ([a, b]: Pair): boolean => {
    const [{ line }, { rows, text }] = [at(units, a), at(blocks, b)]
    if (line.rows || rows) return !line.rows === !rows
    return !monthsOf(line.text) === !monthsOf(text) || similarity(line.text, text) >= 0.5
  }
  const pairs = alignTexts(before, after).filter(isSameKind)
  for (const gap of gapsOf(pairs, before.length, after.length))
    for (const [a, b] of alignTexts(before.slice(...gap.before), after.slice(...gap.after), REWRITTEN))
      pairs.push([gap.before[0] + a, gap.after[0] + b])
  return pairs.filter(isSameKind).sort(([a], [b]) => a - b)
}
