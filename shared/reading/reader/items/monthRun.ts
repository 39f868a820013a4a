import type { Block } from '#shared/plan/blocks/block.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import type { SourceLine } from '../text/lines.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { thirdLength } from '../phrases/thirds.ts'
import { beginsWithMonths } from './monthNumbers.ts'
import { LEADING_BULLET, splitAtSpaces, splitEvents, splitTasks, taskNumber } from './schedule.ts'
import { firstCell } from '../phrases/columnNames.ts'

export type NewBlock = Omit<Block, 'id'>

/** 去年只来了六人: a remark about the past among a month's tasks. */
const PAST_REMARK = /^(?:去年|前年|往年|上一?次|上一?[届屆])/u
/** This many consecutive one-line months form a list, which a blank line ends. */
const MIN_ONE_LINE_MONTHS = 5

const hasBlankLine = (lead: string): boolean => /\n[^\S\n]*\n/u.test(lead)

/** An item without a month heading. Any date is in its text. */
export const undatedItem = (lead: string, number: string, text: string): NewBlock => ({
  kind: 'monthlyItem',
  lead,
  text,
  number,
  months: [],
  monthHeading: '',
})

/** Tracks the open month heading, and appends its tasks to `blocks`. The first task stores the heading's text. */
export class MonthRun {
  private readonly blocks: NewBlock[]
  /** Null when no month is open. */
  private months: readonly number[] | null = null
  /** The heading text that the next item will store. */
  private nextHeading = ''
  /** A heading on its own line that has no task yet. It becomes a paragraph if none follows. */
  private pendingHeading: SourceLine | null = null
  /** The open month's heading, if it has a line of its own. */
  private standaloneHeading = ''
  /** The level of the number before the month (1、3月：…), if it has one. */
  private headingNumberLevel: number | null = null
  /** The number of the last task that is numbered like a heading (一、). */
  private lastTaskNumber = 0
  private lastTaskHasBullet = false
  private lastTaskHasNumber = false
  /** The number of consecutive months that have their tasks on the same line. */
  private oneLineMonths = 0

  constructor(blocks: NewBlock[]) {
    this.blocks = blocks
  }

  get isOpen(): boolean {
    return this.months !== null
  }

  /** Whether a month is open, and these months are among its own. */
  includes(months: readonly number[]): boolean {
    return this.isOpen && months.every((month) => this.months?.includes(month))
  }

  /** Whether the open month's heading is a whole line. */
  get hasOwnLine(): boolean {
    return this.standaloneHeading !== ''
  }

  get hasTask(): boolean {
    return this.isOpen && this.pendingHeading === null
  }

  /** After 6月包粽子, the line 11月办棋赛 starts the next month, in any section. */
  isFollowedBy(text: string): boolean {
    if (!this.isOpen) return false
    const next = this.hasOwnLine ? monthHeadingOf(text) : leadingMonth(text, true)
    return next !== null && !this.includes(next.months)
  }

  get hasNumberedTasks(): boolean {
    return this.isOpen && this.lastTaskHasNumber
  }

  /** Under 三月份：, the line 3月下旬组织春游 dates one task; 3月下旬： also heads the lines below it. */
  isDatedTask(text: string): boolean {
    if (monthHeadingOf(this.standaloneHeading)?.part !== null) return false
    const date = leadingMonth(text, true)
    if (date === null || date.part === null || date.months.join() !== this.months?.join()) return false
    return !/[：:\s]$/u.test(text.slice(0, date.length)) && !/[；;。]./u.test(text)
  }

  /** Under 4月, 7月初送清凉 heads nothing, so the lines below it are still April's. The table asks about it. */
  holdsOtherTime(text: string): boolean {
    const isSentence = monthHeadingOf(text) === null && !/[；;。]./u.test(text)
    return (
      this.hasOwnLine &&
      this.months?.length === 1 &&
      isSentence &&
      !this.includes(leadingMonth(text, true)?.months ?? [])
    )
  }

  /** Opens a month whose heading is the whole line. */
  openAlone(months: readonly number[], heading: SourceLine): void {
    this.end()
    this.months = months
    this.pendingHeading = heading
    this.standaloneHeading = heading.text
  }

  /** Opens a month whose heading is the first `length` characters of the line, followed by tasks. */
  openWith(months: readonly number[], { lead, text }: SourceLine, length: number, isNumbered = false): void {
    this.oneLineMonths = hasBlankLine(lead) ? 1 : this.oneLineMonths + 1
    this.end()
    this.headingNumberLevel = isNumbered ? (typedNumber(text)?.level ?? null) : null
    this.months = months
    const tasksStart = length + thirdLength(text.slice(length))
    this.nextHeading = text.slice(0, tasksStart)
    this.addTasks(lead, text.slice(tasksStart))
  }

  end(): void {
    if (this.pendingHeading !== null)
      this.blocks.push({ kind: 'paragraph', lead: this.pendingHeading.lead, text: this.pendingHeading.text })
    this.pendingHeading = null
    this.standaloneHeading = ''
    this.months = null
    this.lastTaskNumber = 0
    this.lastTaskHasBullet = false
    this.lastTaskHasNumber = false
    this.headingNumberLevel = null
  }

  endWithParagraph({ lead, text }: SourceLine): void {
    this.end()
    this.blocks.push({ kind: 'paragraph', lead, text })
  }

  /** Ends the month at a line such as 全年, whose tasks have no month. */
  openUndated(heading: SourceLine): void {
    this.endWithParagraph(heading)
    this.months = []
    this.nextHeading = ''
  }

  /** Ends the month, and adds a task that has its own date. */
  endWithTask({ lead, text }: SourceLine, number: string): void {
    this.end()
    this.blocks.push(undatedItem(lead, number, text.slice(number.length)))
  }

  /** Adds the tasks on a line under the open month. */
  add({ lead, text, sourceLine }: SourceLine, number: TypedNumber | null): void {
    this.oneLineMonths = 0
    if (number !== null && number.level <= 2) this.lastTaskNumber = number.value
    this.lastTaskHasBullet = LEADING_BULLET.test(text)
    this.lastTaskHasNumber = number !== null
    const partLength = number === null ? thirdLength(text) : 0
    const pending = this.pendingHeading
    const heading = `${pending === null ? '' : pending.text + lead}${text.slice(0, partLength)}`
    const headingLead = pending?.lead ?? lead
    // 三月 / 上旬 / 1、…: both lines are the heading.
    if (partLength === text.length) {
      this.pendingHeading = { lead: headingLead, text: heading, sourceLine }
      return
    }
    if (heading !== '') this.nextHeading = heading
    this.pendingHeading = null
    this.addTasks(headingLead, text.slice(partLength))
  }

  /** Appends a line to the last task, or makes it the month's first. */
  continueTask(line: SourceLine): void {
    const last = this.blocks.at(-1)
    if (this.pendingHeading !== null) this.add(line, null)
    else if (last?.kind === 'monthlyItem') last.text += `${line.lead}${line.text}`
    else this.addRemark(line)
  }

  /** Adds a line that is not a task (活动：, a page number), and keeps the month open. */
  addRemark({ lead, text }: SourceLine): void {
    if (this.pendingHeading === null) this.blocks.push({ kind: 'paragraph', lead, text })
    else this.pendingHeading = { ...this.pendingHeading, text: `${this.pendingHeading.text}${lead}${text}` }
  }

  /** Adds a table row whose first `length` characters are its month cell. Null `months` keeps the open ones. */
  addRow({ lead, text }: SourceLine, length: number, months: readonly number[] | null): void {
    if (months !== null) this.months = months
    this.nextHeading = text.slice(0, length)
    const cells = text.slice(length)
    const taskCell = firstCell(cells, text)
    const otherCells = cells.slice(taskCell.length)
    const pieces = typedNumber(taskCell) === null ? splitAtSpaces(taskCell) : splitTasks(taskCell)
    // The other cells stay with the last task, so 慰问；体检 is split only if they are empty.
    const tasks = pieces.length === 1 && otherCells.trim() === '' ? splitTasks(taskCell) : pieces
    for (const [index, task] of tasks.entries())
      this.addItem(index === 0 ? lead : '', index === tasks.length - 1 ? `${task}${otherCells}` : task)
  }

  /** Adds a table row that has no leading month (每季度, 全年). Its text starts at `start`. */
  addUndated({ lead, text }: SourceLine, start: number): void {
    this.months = []
    this.nextHeading = ''
    this.blocks.push(undatedItem(lead, text.slice(0, start), text.slice(start)))
  }

  /** 三月份： / 一、开学典礼: whether a heading-style number counts tasks. `expected` is the next heading's number. */
  isTaskNumber({ level, value }: TypedNumber, expected: number): boolean {
    if (this.months === null) return false
    const continuesHeadings = value === expected && !(value === 1 && level === 1)
    return value === this.lastTaskNumber + 1 && !(continuesHeadings && this.lastTaskNumber === 0)
  }

  /** Whether a line's layout shows that it is not a task of the open month. */
  isEndedBy({ lead, text }: SourceLine, number: TypedNumber | null, isBeforeMonth: boolean): boolean {
    // A blank line after a list of one-line months.
    if (this.oneLineMonths >= MIN_ONE_LINE_MONTHS && hasBlankLine(lead) && number === null && !isBeforeMonth)
      return true
    // After 1、3月：…, an unnumbered line or the next entry of that list.
    if (this.headingNumberLevel !== null && (number === null || number.level === this.headingNumberLevel))
      return true
    // After bulleted tasks, a label or a recurring task without a bullet.
    return (
      this.lastTaskHasBullet &&
      !LEADING_BULLET.test(text) &&
      (/[:：]$/u.test(text) || frequencyIn(text) !== null)
    )
  }

  private addTasks(lead: string, text: string): void {
    const isList = typedNumber(text) !== null
    const tasks = splitTasks(text)
    for (const [index, task] of (tasks.length > 1 || isList ? tasks : splitEvents(text)).entries()) {
      if (index > 0 && !isList && PAST_REMARK.test(task))
        this.blocks.push({ kind: 'paragraph', lead: '', text: task })
      else this.addItem(index === 0 ? lead : '', task, isList || !beginsWithMonths(task))
    }
  }

  private addItem(lead: string, text: string, mayHaveNumber = true): void {
    const number = mayHaveNumber
      ? taskNumber(text, this.months ?? []) || (LEADING_BULLET.exec(text)?.[0] ?? '')
      : ''
    this.blocks.push({
      kind: 'monthlyItem',
      lead,
      text: text.slice(number.length),
      number,
      months: this.months ?? [],
      monthHeading: this.nextHeading,
    })
    this.nextHeading = ''
  }
}
