/** Looks for lines that gave no item although they have a date, are under one, or continue a dated list. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { isOwner } from '../tables/columnContent.ts'
import { labelledTime } from '../items/records.ts'
import { columnOf, isColumnName } from '../phrases/columnNames.ts'
import { namesWork } from '../items/workWords.ts'
import { type Found, isOpen, isQuoted, type Passage, passageOf, taskPassages } from './gap.ts'
import { shapeOf } from './lineShape.ts'

/** 1.1, 1.2: outline numbers, which look like days. */
const isOutline = (blocks: readonly Block[]): boolean =>
  blocks.some(({ text }) => /^\d\d?\.1(?!\d)/u.test(text)) &&
  blocks.some(({ text }) => /^\d\d?\.2(?!\d)/u.test(text))

/** The roles that the lines name, if they are a table that was copied cell by cell. */
function copiedColumns(blocks: readonly Block[]): ColumnRole[] {
  const names = blocks.filter(({ kind, text }) => kind === 'paragraph' && isColumnName(text))
  return names.length > 1 ? names.map(({ text }) => columnOf(text)) : []
}

/** The number of a paragraph, or the one before an item's month (2、4月…). */
const numberOf = ({ kind, text, monthHeading }: Block): TypedNumber | null =>
  typedNumber(kind === 'paragraph' ? text : (monthHeading ?? ''))

/** The unread numbered lines of lists whose other entries are mostly items. */
function continuedSeries(blocks: readonly Block[]): Set<Block> {
  const lists: Block[][] = [[]]
  for (const block of blocks) {
    const number = numberOf(block)
    if (block.kind === 'heading' || number?.value === 1) lists.push([])
    if (number?.level === 3 || (block.kind === 'monthlyItem' && block.number !== ''))
      lists.at(-1)?.push(block)
  }
  return new Set(
    lists.flatMap((list) => {
      const others = list.filter(({ kind }) => kind === 'paragraph')
      return list.length - others.length >= Math.max(2, others.length) ? others : []
    }),
  )
}

/** A dated line this short heads the lines below it; a longer one is a paragraph of its own. */
const MAX_HEADING = 40
/** Among the cells of a copied row, a shorter one is a name or a place unless it sounds like work. */
const MIN_TASK = 8
/** After a schedule's last month, a longer paragraph without a number is closing prose. */
const MAX_LAST_TASK = 60

/** Of the lines that share a date, those that can be tasks. If none sounds like one, the longest is. */
function tasksAmong(lines: readonly Block[], areCells: boolean): Block[] {
  const tasks = lines.filter(
    ({ text }) => namesWork(text) || (areCells ? text.length >= MIN_TASK : !isOwner(text)),
  )
  return tasks.length > 0 ? tasks : lines.toSorted((a, b) => b.text.length - a.text.length).slice(0, 1)
}

/** A short line that does not introduce others. */
const isEntry = ({ text }: Block): boolean => text.length <= MAX_HEADING && !/[：:]$|如下|以下/u.test(text)

/** The date that the next lines are under. `level` is that of its line's number, whose next entry ends it. */
type OpenDate = { months: readonly number[]; level: number | undefined }

class LineScan {
  readonly passages: Passage[] = []
  private readonly found: Found
  private readonly isSchedule: boolean
  private readonly areCells: boolean
  /** The time column follows the tasks, so each date is below its lines. */
  private readonly datesBelow: boolean
  private readonly hasOutline: boolean
  private readonly series: ReadonlySet<Block>
  /** A closing remark has ended the schedule. */
  private hasEnded = false
  private open: OpenDate | null = null
  /** The unread lines since the last date, item or heading. */
  private waiting: Block[] = []

  constructor(blocks: readonly Block[], found: Found, isSchedule: boolean) {
    this.found = found
    this.isSchedule = isSchedule
    const columns = copiedColumns(blocks)
    this.areCells = columns.length > 0
    this.datesBelow = columns.includes('task') && columns.indexOf('month') > columns.indexOf('task')
    this.hasOutline = isOutline(blocks)
    this.series = continuedSeries(blocks)
    for (const block of blocks) this.visit(block)
    this.close()
  }

  private visit(block: Block): void {
    const { kind, text, months: placed = [] } = block
    const shape = shapeOf(block)
    const months = block.level === 0 || (this.hasOutline && /^\d+\.\d/u.test(text)) ? null : shape.months
    const level = numberOf(block)?.level
    if (kind === 'monthlyItem' || months !== null) {
      this.settle(this.datesBelow && shape.kind === 'date' ? months : this.open?.months)
      const heads =
        months !== null &&
        (kind !== 'monthlyItem' || this.isSchedule) &&
        !this.datesBelow &&
        text.length <= MAX_HEADING
      this.open = placed.length > 0 ? { months: placed, level } : heads ? { months, level } : null
    } else if (
      kind === 'heading' ||
      shape.kind === 'end' ||
      (level !== undefined && level === this.open?.level)
    )
      this.close()
    this.hasEnded = shape.kind === 'end' || (this.hasEnded && kind !== 'heading' && kind !== 'monthlyItem')
    if (kind === 'monthlyItem' || kind === 'heading') return
    // A line that an answer made an item stays among its neighbours, so that they are not asked about next.
    const isUnread = kind !== 'goal' && (this.found.items.get(block.id)?.every(isMarked) ?? true)
    // 1、棋赛 / 时间：3月5日: the label dates the line above.
    const labelled = labelledTime(text)?.months ?? []
    if (this.open === null && labelled.length > 0) {
      this.waiting = this.waiting.slice(-1)
      this.settle(labelled)
    }
    if (shape.kind !== 'text') return
    if (isUnread && (months !== null || (this.open === null && this.series.has(block))))
      this.add(block, months ?? [])
    else if (isUnread && (this.open !== null || this.datesBelow || shape.dated.length === 0))
      this.waiting.push(block)
    else
      this.addOpen(
        block,
        shape.dated.map((span) => passageOf(block, span, span.months)),
      )
  }

  private close(): void {
    this.waiting = this.waiting.filter(
      ({ text }) => text.length <= MAX_LAST_TASK || typedNumber(text) !== null,
    )
    this.settle(this.open?.months)
    this.open = null
  }

  /** Gives the waiting lines their months. Without any they are ordinary prose, except for a schedule's entries. */
  private settle(months: readonly number[] | null | undefined): void {
    const entries = this.isSchedule && !this.hasEnded ? this.waiting.filter(isEntry) : []
    for (const block of tasksAmong(months == null ? entries : this.waiting, this.areCells))
      this.add(block, months ?? [])
    this.waiting = []
  }

  private add(block: Block, months: readonly number[]): void {
    this.addOpen(block, taskPassages(block, shapeOf(block), months))
  }

  private addOpen(block: Block, passages: readonly Passage[]): void {
    const readings = [...(this.found.goals.get(block.id) ?? []), ...(this.found.items.get(block.id) ?? [])]
    for (const one of passages)
      if (isOpen(block, one, this.found) && !isQuoted(readings, one)) this.passages.push(one)
  }
}

/** The passages that may be items, in a run of blocks without tables. */
export const unreadLines = (blocks: readonly Block[], found: Found, isSchedule: boolean): Passage[] =>
  new LineScan(blocks, found, isSchedule).passages
