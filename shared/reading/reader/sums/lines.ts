/** The lines and table rows that have sums, each with what its place in the plan says about them. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { LineRow } from '#shared/plan/blocks/row.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan, Section, SectionKind } from '#shared/plan/plan.ts'
import { statedUnit } from '../tables/cells.ts'
import { markerLength } from '../items/proseTask.ts'
import type { Conventions } from '../phrases/conventions.ts'
import { lineRowOf } from '../items/rowOfLine.ts'
import { trimTrailing } from '../text/clauses.ts'
import { withFlags } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { MONEY_WORD, SPENDING_WORD } from '../values/budgetWords.ts'
import { type FoundSum, INCOME, sumShapeOf } from './found.ts'
import { bareSum, type LineSum, lineSums } from './lineSums.ts'
import { offeredSums, rowSums } from './rowSums.ts'
import { sentenceSums } from './sentenceSums.ts'
import { sumCellsOf, type SumRow, tableSums } from './tableSums.ts'

/** What the sums under a heading are: spending, income, another year's, or not known. */
export type Topic = 'budget' | 'income' | 'past' | 'none'

export type SumLine = {
  blocks: readonly Block[]
  sums: readonly (FoundSum & Partial<LineSum>)[]
  topic: Topic
  /** The innermost section, and the outermost one that is about money. A table outside those is its own `scope`. */
  section: Section | undefined
  scope: object
  /** Whether `scope` is a part of a section about other work. */
  isNested: boolean
  /** It is a row of a table. */
  isRow: boolean
  /** What the line was decided to be. */
  row?: LineRow
  /** It is a typed sentence that is no row, outside the sections about money. */
  isProse?: boolean
  /** It is an undecided task whose figures name no currency. They change nothing until a member answers. */
  isOffer?: boolean
}

const ROW_TOPICS: Partial<Record<LineRow, Topic>> = { cost: 'budget', income: 'income' }

const NAMES_SPENDING = withFlags('i', SPENDING_WORD)
export const namesSpending = (text: string): boolean => NAMES_SPENDING.test(toSimplified(text))
const NAMES_MONEY = withFlags('i', MONEY_WORD, SPENDING_WORD)
/** A longer heading or line describes work, whatever words it has. */
const maxLabel = (text: string): number => (/\p{Script=Han}/u.test(text) ? 14 : 36)

/** The topic that a heading, or a short line above a list, opens: 支出预算, Income:. */
export const topicOf = memoizeWeak((block: Pick<Block, 'text'>): Topic => {
  if (block.text.length > 60) return 'none'
  const text = toSimplified(trimTrailing(block.text.slice(markerLength(block.text)), '：:。'))
  const [label = ''] = text.replace(/^附件?\d?[：:]/u, '').split(/[（(：:]/u)
  if (label.length > maxLabel(label) || /[，,。；;]/u.test(label)) return 'none'
  const [isIncome, isSpending] = [
    INCOME.test(label),
    NAMES_SPENDING.test(label) || /预算|budget/iu.test(label),
  ]
  // 经费来源及预算 has both.
  if (isIncome && !(isSpending && /[及与和、&]|\band\b/u.test(label))) return 'income'
  if (!NAMES_MONEY.test(label)) return 'none'
  return sumShapeOf(label) === 'past' ? 'past' : 'budget'
})

/** Memoized like the other tests of a block, so that a keystroke reads no other block's text. */
const isEmpty = memoizeWeak(({ text }: Block): boolean => text === '')

/** A line of a table in plain text. The import may have taken it for a heading or an item. */
const hasCells = memoizeWeak(
  ({ kind, text, row = 'none' }: Block): boolean =>
    kind !== 'cell' &&
    row === 'none' &&
    /\S[\t|｜]/u.test(text.slice(markerLength(text))) &&
    !text.includes('\n'),
)

/** A row that only names the group of those below it has no tab. A row without figures may be another table's header. */
const namesGroup = (block: Block, next: Block | undefined): boolean =>
  block.kind === 'paragraph' &&
  block.text.length <= maxLabel(block.text) &&
  lineSums(block).length === 0 &&
  next !== undefined &&
  hasCells(next) &&
  /\t[\d,.]+(?:\t|$)/u.test(next.text)

/** The rows of the table that starts at `from`. */
function tableAt(blocks: readonly Block[], from: number): Block[][] {
  const table = blocks[from]?.cell?.table
  const rows: Block[][] = []
  for (let at = from, block = blocks[at]; block !== undefined; block = blocks[++at]) {
    if (
      table === undefined
        ? !hasCells(block) && !namesGroup(block, blocks[at + 1])
        : block.cell?.table !== table
    )
      break
    const last = rows.at(-1)
    if (block.cell && last?.[0]?.cell?.row === block.cell.row) last.push(block)
    else rows.push([block])
  }
  return rows
}

const cached = cacheByInputs<FoundSum[][]>()
const cellsOfBlock = memoizeWeak(sumCellsOf)

function cachedTableSums(
  rows: readonly Block[][],
  first: Block,
  setting: Parameters<typeof tableSums>[1],
): FoundSum[][] {
  return cached(first, [JSON.stringify(setting), ...rows.flat()], () =>
    tableSums(
      rows.map((row): SumRow => row.flatMap((block) => cellsOfBlock(block))),
      setting,
    ),
  )
}

/** 单位：万元, or 支出预算（万元）. */
const unitIn = memoizeWeak(
  (block: Block): string | undefined => statedUnit(block) ?? /[（(]([万萬千]?元)[)）]/u.exec(block.text)?.[1],
)

/** A section that sets targets is about no spending, even if its heading has a word for money. */
const topicOfSection = (kind: SectionKind, heading: Block): Topic =>
  kind === 'budget' && topicOf(heading) === 'none' ? 'budget' : kind === 'goals' ? 'none' : topicOf(heading)

type Outline = Pick<Plan, 'sections' | 'review' | 'period'>

type Opened = { topic: Topic; section?: Section }

/** Where in the plan a block stands. */
class Place {
  /** The open sections, from the outermost. */
  sections: Opened[] = []
  /** A short line above a list opens a topic too. */
  label: Opened | null = null
  /** The unit that a line such as 单位：万元 gives the bare figures below it. */
  unit: string | undefined

  /** The outermost section that is about money. */
  get outer(): Opened | undefined {
    return this.sections.find(({ topic }) => topic !== 'none')
  }

  get topic(): Topic {
    return this.label?.topic ?? this.sections.findLast(({ topic }) => topic !== 'none')?.topic ?? 'none'
  }

  get isBudget(): boolean {
    return this.topic === 'budget'
  }

  enterSection(section: Section, heading: Block, hasSum: boolean): void {
    const rest = this.sections.filter((one) => (one.section?.level ?? 0) < section.level)
    // 一、文体类 9500 below 预算 is a line of that section, whatever level its number has.
    const isLine =
      hasSum &&
      this.topic !== 'none' &&
      (section.kind !== 'budget' || rest.some(({ topic }) => topic !== 'none'))
    if (isLine)
      this.sections = [
        ...this.sections.filter((one) => one.topic !== 'none' || rest.includes(one)),
        { section, topic: 'none' },
      ]
    else {
      this.sections = rest
      this.endLabel()
      this.sections.push({ section, topic: topicOfSection(section.kind, heading) })
    }
  }

  /** A line without a sum may be a label. Outside a section about money, any other ends the last one. */
  enterLine(block: Block): void {
    const topic = topicOf(block)
    if (topic !== 'none') this.label = { topic }
    else if (this.label && !this.outer && !unitIn(block)) this.endLabel()
  }

  endLabel(): void {
    this.label = null
    if (!this.outer) this.unit = undefined
  }
}

const isSentence = (block: Block, sums: SumLine['sums']): boolean =>
  /[，。；]|[,.;](?!\d)/u.test(block.text) && !isNameAndPrice({ blocks: [block], sums, isRow: false })

/** `blocks` are without struck words, and without those that a merge left twice. */
function findLines(plan: Outline, blocks: readonly Block[], currency: string): SumLine[] {
  const sections = new Map(plan.sections.map((one) => [one.block, one]))
  const reviewed = new Set(plan.review)
  const lines: SumLine[] = []
  const place = new Place()
  for (let at = 0, block = blocks[0]; block !== undefined; block = blocks[++at]) {
    const isRow = block.kind === 'cell' || hasCells(block)
    const row = isRow ? undefined : lineRowOf(block)
    const isDecided = row !== undefined && row !== 'none'
    const sumsOfLine = isDecided ? rowSums : row === 'none' && place.isBudget ? sentenceSums : lineSums
    const written = isRow ? [] : sumsOfLine(block)
    const mayBeBare = written.length === 0 && !isRow && !isDecided && place.isBudget
    const own = mayBeBare ? bareSum(block, place.unit, currency) : written
    const isProse = row === 'none' && place.topic === 'none' && !block.marks && isSentence(block, own)
    const section = block.kind === 'heading' ? sections.get(block.id) : undefined
    if (section)
      place.enterSection(section, block, isRow || own.some(({ shape }) => !mayBeBare || shape !== 'unclear'))
    else if (!isRow && own.length === 0 && block.kind !== 'heading' && !isEmpty(block)) place.enterLine(block)
    const next = blocks[at + 1]
    const mayGiveUnit = place.topic !== 'none' || (next && (next.kind === 'cell' || hasCells(next)))
    if (!isRow && mayGiveUnit) place.unit = unitIn(block) ?? place.unit
    const offered = isRow || row || own.length > 0 || place.topic !== 'none' ? [] : offeredSums(block)
    const isOffer = offered.length > 0 && !reviewed.has(block.id)
    if (!isRow && own.length === 0 && !isOffer) continue
    const topic: Topic = reviewed.has(block.id) ? 'past' : ((row && ROW_TOPICS[row]) ?? place.topic)
    // A heading with a bare figure may have ended the budget section.
    if (mayBeBare && topic === 'none') continue
    const { outer, label, unit = currency } = place
    const shared = {
      topic,
      section: place.sections.at(-1)?.section,
      scope: outer ?? label ?? (isRow ? block : (place.sections.at(-1) ?? plan)),
      isNested: place.sections.length > 0 && outer !== place.sections[0],
      isRow,
      ...(isDecided && { row }),
      ...(isProse && { isProse }),
      ...(isOffer && { isOffer, row: 'task' as const }),
    }
    const rows = isRow ? tableAt(blocks, at) : [[block]]
    const sums = isRow
      ? cachedTableSums(rows, block, { unit, isBudget: topic !== 'none', period: plan.period })
      : [isOffer ? offered : own]
    for (const [index, cells] of rows.entries())
      if (sums[index]?.length) lines.push({ ...shared, blocks: cells, sums: sums[index] })
    at += Math.max(0, rows.flat().length - 1)
    if (isRow && !outer) place.endLabel()
  }
  return lines
}

export type SumText = { blocks: readonly Block[]; duplicates: ReadonlySet<number>; conventions: Conventions }

export const withoutDuplicates = ({ blocks, duplicates }: SumText): readonly Block[] =>
  duplicates.size === 0 ? blocks : blocks.filter((_, at) => !duplicates.has(at))

const linesOfText = new WeakMap<SumText, SumLine[]>()

/** `plan` is the reading of `text`. The writer asks again for the lines that the reader has found. */
export function linesWithSums(plan: Outline, text: SumText): SumLine[] {
  const lines = linesOfText.get(text) ?? findLines(plan, withoutDuplicates(text), text.conventions.currency)
  linesOfText.set(text, lines)
  return lines
}

/** An English name has at most this many words. */
const MAX_NAME_WORDS = 5

/** Water: £650, 水费650元: a line or row that has one plain sum, and otherwise only a name. "We have £90." is a sentence. */
export function isNameAndPrice({
  blocks: [block],
  sums: [found, other],
  isRow,
}: Pick<SumLine, 'blocks' | 'sums' | 'isRow'>): boolean {
  if (!block || !found || other || found.shape !== 'plain' || found.sum.title === '') return false
  if (found.sum.amount.comparator === '<=' || found.sum.amount.comparator === '>=') return false
  if (isRow) return true
  const { text } = block
  const at = text.lastIndexOf(found.sum.quote)
  const name = text.slice(markerLength(text), at)
  // A note in brackets may follow the price.
  const rest = text.slice(at + found.sum.quote.length).replace(/[（(][^（()）]*[)）]/u, '')
  if (/[\p{L}\p{N}]/u.test(rest) || /[。；;]|\. \p{Lu}/u.test(name)) return false
  if (/(?:[:：–—…=]|\s-|\.\.)\s*$/u.test(name)) return true
  const isShort = name.length <= maxLabel(name) && name.trim().split(' ').length <= MAX_NAME_WORDS
  // A full stop makes a sentence of it, unless it ends a list's line.
  return isShort && (markerLength(text) > 0 || !/[.。]/u.test(rest))
}
