import type { Block } from '../../plan/block.ts'
import { typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { beginsWithMonths } from './monthNumbers.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/dates.ts'
import { thirdLength } from '../phrases/thirds.ts'
import type { Line } from '../lines.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { BULLET, splitEvents, splitAtSpaces, splitTasks } from './schedule.ts'
import { firstCell } from './tables.ts'

/** 去年只来了六人: a sentence that begins so tells of what was. */
const LAST_TIME = /^(?:去年|前年|往年|上一?次|上一?[届屆])/u

/** So many months right below each other, each with its tasks on its line, are a list that an empty line ends. */
const LIST = 5

export type NewBlock = Omit<Block, 'id'>

const isApart = (lead: string): boolean => /\n[^\S\n]*\n/u.test(lead)

/** An item that stands under no month: its words say when. */
export const undatedItem = (lead: string, number: string, text: string): NewBlock => ({
  kind: 'monthlyItem',
  lead,
  text,
  number,
  months: [],
  monthHeading: '',
})

/** The tasks that stand under one month heading, written into the blocks as they are read. */
export class MonthRun {
  private readonly blocks: NewBlock[]
  /** The months that the lines below stand under; null outside of months. */
  private months: readonly number[] | null = null
  /** The month heading's characters, until its first task takes them. */
  private lead = ''
  /** A month heading alone on its line: without tasks under it it is a paragraph after all. */
  private heading: Line | null = null
  /** The number of the last task that is numbered like a heading (一、). */
  private lastTask = 0

  constructor(blocks: NewBlock[]) {
    this.blocks = blocks
  }

  /** How many months stand right below each other, each with its tasks on its line. */
  private listed = 0

  /** The last task has a bullet. */
  private isBulleted = false
  private hasNumber = false

  /** Whether the tasks under the month are numbered. */
  get isCounted(): boolean {
    return this.isOpen && this.hasNumber
  }

  get isOpen(): boolean {
    return this.months !== null
  }

  /** The open months' heading, if it has a line of its own. */
  private standaloneHeading = ''

  /** Under 三月份：, the line 3月下旬组织春游 dates one task; 3月下旬： also heads the lines below it. */
  isDatedTask(words: string): boolean {
    if (monthHeadingOf(this.standaloneHeading)?.part !== null) return false
    const date = leadingMonth(words, true)
    if (date === null || date.part === null || date.months.join() !== this.months?.join()) return false
    return !/[：:\s]$/u.test(words.slice(0, date.length)) && !/[；;。]./u.test(words)
  }

  /** Begins a month whose heading stands alone on its line. */
  openAlone(months: readonly number[], heading: Line): void {
    this.end()
    this.months = months
    this.heading = heading
    this.standaloneHeading = heading.words
  }

  /** How the list is numbered whose line the month stands on: a line without number, or the next one of the list, is no further task. */
  private numberLevel: number | null = null

  /** Begins a month whose heading, the first `length` characters of the line, has tasks behind it. */
  openWith(months: readonly number[], { lead, words }: Line, length: number, isNumbered = false): void {
    this.listed = isApart(lead) ? 1 : this.listed + 1
    this.end()
    this.numberLevel = isNumbered ? (typedNumber(words)?.level ?? null) : null
    this.months = months
    const begin = length + thirdLength(words.slice(length))
    this.lead = words.slice(0, begin)
    this.addTasks(lead, words.slice(begin))
  }

  end(): void {
    if (this.heading !== null)
      this.blocks.push({ kind: 'paragraph', lead: this.heading.lead, text: this.heading.words })
    this.heading = null
    this.standaloneHeading = ''
    this.months = null
    this.lastTask = 0
    this.isBulleted = false
    this.hasNumber = false
    this.numberLevel = null
  }

  /** Ends the months before a line that is text. */
  endWith({ lead, words }: Line): void {
    this.end()
    this.blocks.push({ kind: 'paragraph', lead, text: words })
  }

  /** Ends the months before a task that says itself when, behind its number. */
  endWithTask({ lead, words }: Line, number: string): void {
    this.end()
    this.blocks.push(undatedItem(lead, number, words.slice(number.length)))
  }

  /** A line under the month: its tasks. The first takes the heading's characters with it. */
  add({ lead, words, at }: Line, number: TypedNumber | null): void {
    this.listed = 0
    if (number !== null && number.level <= 2) this.lastTask = number.value
    this.isBulleted = BULLET.test(words)
    this.hasNumber = number !== null
    const third = number === null ? thirdLength(words) : 0
    const { lead: first, words: head } = this.heading ?? { lead, words: '' }
    const heading = `${head}${this.heading === null ? '' : lead}${words.slice(0, third)}`
    // 三月 / 上旬 / 1、…: the tasks stand below both.
    if (third === words.length) {
      this.heading = { lead: first, words: heading, at }
      return
    }
    if (heading !== '') this.lead = heading
    this.heading = null
    this.addTasks(first, words.slice(third))
  }

  /** A line that goes on from the last task. */
  goOn(line: Line): void {
    const last = this.blocks.at(-1)
    // Under a month that has no task yet it is the first.
    if (this.heading !== null) this.add(line, null)
    else if (last?.kind === 'monthlyItem') last.text += `${line.lead}${line.words}`
    else this.addRemark(line)
  }

  /** A line under the month that is no task (活动：, a page's number). */
  addRemark({ lead, words }: Line): void {
    if (this.heading === null) this.blocks.push({ kind: 'paragraph', lead, text: words })
    else this.heading = { ...this.heading, words: `${this.heading.words}${lead}${words}` }
  }

  /** A table's row: the first `length` characters are the month's cell, empty in the rows after its first. */
  addRow({ lead, words }: Line, length: number, months: readonly number[] | null): void {
    if (months !== null) this.months = months
    this.lead = words.slice(0, length)
    const cells = words.slice(length)
    // The tasks of a cell; what stands in the other cells of the row belongs to the last one.
    const task = firstCell(cells, words)
    const spaced = typedNumber(task) === null ? splitAtSpaces(task) : splitTasks(task)
    // 慰问；体检: nothing in other cells would be parted from one of them.
    const tasks = spaced.length === 1 && cells.slice(task.length).trim() === '' ? splitTasks(task) : spaced
    for (const [index, one] of tasks.entries())
      this.addItem(
        index === 0 ? lead : '',
        index === tasks.length - 1 ? `${one}${cells.slice(task.length)}` : one,
      )
  }

  /** A table's row that names no month (每季度, 全年): its words begin at `start`, with that cell. */
  addUndated({ lead, words }: Line, start: number): void {
    this.months = []
    this.lead = ''
    this.blocks.push(undatedItem(lead, words.slice(0, start), words.slice(start)))
  }

  /** Whether a number in a heading's style counts tasks here (三月份： / 一、开学典礼), `due` being the next heading's. */
  isTaskNumber({ level, value }: TypedNumber, due: number): boolean {
    if (this.months === null) return false
    const isHeadings = value === due && !(value === 1 && level === 1)
    return value === this.lastTask + 1 && !(isHeadings && this.lastTask === 0)
  }

  /** Behind a list of months an empty line ends them. Under tasks with bullets a line without one that ends in a colon heads something else, and one that recurs is no task of the month; under a numbered month any line without a number ends it. */
  isEndedBy({ lead, words }: Line, number: TypedNumber | null, isAmongMonths: boolean): boolean {
    if (this.listed >= LIST && isApart(lead) && number === null && !isAmongMonths) return true
    if (this.numberLevel !== null && (number === null || number.level === this.numberLevel)) return true
    return this.isBulleted && !BULLET.test(words) && (/[:：]$/u.test(words) || frequencyIn(words) !== null)
  }

  private addTasks(lead: string, words: string): void {
    // The month heading's lead is the first item's lead; its own lead is part of the heading.
    const isList = typedNumber(words) !== null
    const tasks = splitTasks(words)
    for (const [index, task] of (tasks.length > 1 || isList ? tasks : splitEvents(words)).entries()) {
      // 十月办培训。去年只来了六人。: what was stands among the tasks, and is none.
      if (index > 0 && !isList && LAST_TIME.test(task))
        this.blocks.push({ kind: 'paragraph', lead: '', text: task })
      else this.addItem(index === 0 ? lead : '', task, isList || !beginsWithMonths(task))
    }
  }

  private addItem(lead: string, words: string, mayCount = true): void {
    const counted = mayCount ? typedNumber(words)?.text : ''
    const number = counted ?? BULLET.exec(words)?.[0] ?? ''
    const months = this.months ?? []
    this.blocks.push({
      kind: 'monthlyItem',
      lead,
      text: words.slice(number.length),
      number,
      months,
      monthHeading: this.lead,
    })
    this.lead = ''
  }
}
