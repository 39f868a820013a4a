import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { SectionKind } from '#shared/plan/plan.ts'
import { isLabelledGoal, MAX_FIELD_LINES, mayNameGoal } from '../fields/readFields.ts'
import { isPeriodLine } from '../front/period.ts'
import { isGoalsTitle, isTimeHeading, sectionKind } from '../front/sections.ts'
import { isGoalLine } from '../goals/goals.ts'
import { monthsOfLabel } from '../items/datedLists.ts'
import { isMonthNumber } from '../items/monthNumbers.ts'
import { MonthRun, type NewBlock, undatedItem } from '../items/monthRun.ts'
import { taskRecordOf } from '../items/records.ts'
import { startsWithListMarker, routineHeadingOf } from '../items/routine.ts'
import { isSeasonalWork } from '../items/seasonalItems.ts'
import { spacedColumns } from '../phrases/columnNames.ts'
import { soundsLikeWork } from '../items/workWords.ts'
import { type SourceLine, type MarkedHeadings, UNFINISHED } from '../text/lines.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'
import { englishQuarter } from '../phrases/quarters.ts'
import { isAllYear } from '../values/time.ts'
import { isTerm } from './labelHeadings.ts'
import {
  dateLabel,
  DAY_RANGE,
  datedLineTasks,
  hasMonthlessLabel,
  isBeforePlan,
  isContestRule,
  isDueResult,
  isHalfYear,
  isRemark,
  isTaskAboveFields,
  leadingMonthHeading,
  listedItems,
  hasNoTasks,
  occasionMonths,
  readsAsProse,
  statesWork,
} from './lineKinds.ts'
import { isOutlineLeaf, continuesTask, isMonthGroupLabel } from './lineNumbers.ts'
import {
  continuesSentence,
  fitsDeepHeading,
  headingLength,
  isDeepHeading,
  isWholeLineHeading,
  MAX_HEADING_LENGTH,
  NumberTracker,
  stageHeadingLength,
  standardHeadingLength,
} from './outline.ts'
import type { DecideRows } from './positions.ts'
import { endsSchedule } from './scheduleEnds.ts'
import { type Survey, surveyOf } from './survey.ts'
import { TableLines } from './tableLines.ts'
import { releaseYearRound } from './yearRound.ts'

const OPENING_LINES = 6
const HALF_YEAR = 6
const RUNS_ON = /^[A-Z][a-z]+ (?!(?:to|and|or|through|thru|until) [A-Z])[a-z][^:]*$/u

/**
 * Classifies lines into blocks, in order. What a line is depends on its section and on the open month. Each
 * `read…` method returns whether it consumed the line. Number levels 1 and 2 (一、, （一）) are heading
 * styles; 3 and 4 (1、, （1）) are list styles.
 */
export class LineReader {
  blocks: NewBlock[] = []
  readonly numbers = new NumberTracker()
  private readonly lines: readonly SourceLine[]
  private readonly marked: MarkedHeadings
  private readonly survey: Survey
  private section: SectionKind = 'other'
  /** The last heading names goals. A section of goals may also have parts that list its measures. */
  private isInGoalList = false
  private readonly month = new MonthRun(this.blocks)
  private readonly table = new TableLines(this.month)
  /** The number of the last level-3 heading. */
  private lastDeepNumber = 0
  /** The level of the enclosing heading for recurring work (肆、每月例行工作); 0 outside one. */
  private routineLevel = 0
  /** The index of the last line that gives a field of the goal above it. */
  private lastFieldLine = -1

  constructor(lines: readonly SourceLine[], marked: MarkedHeadings) {
    this.lines = lines
    this.marked = marked
    this.survey = surveyOf(lines, marked)
  }

  /** Without `decide`, no block says what its line is. */
  read(decide?: DecideRows): this {
    const fixed = new Set<NewBlock | undefined>()
    const { review, signingMonthIndex } = this.survey
    for (const [index, { isSideCell, kind }] of this.lines.entries()) {
      this.readLine(index)
      const isInReview = review !== null && index >= review.from && index < review.to
      if (isInReview || isSideCell || kind === 'paragraph' || index === signingMonthIndex)
        fixed.add(this.blocks.at(-1))
    }
    this.month.end()
    releaseYearRound(this.blocks)
    if (decide) this.blocks = decide(this.blocks, (block) => fixed.has(block))
    return this
  }

  /** Whether a line closes the list above it: a total, a closing remark, a signature or a date. */
  isClosing(index: number): boolean {
    const text = this.lines[index]?.text ?? ''
    return (
      this.survey.closingLines.has(index) ||
      index === this.survey.signingMonthIndex ||
      endsSchedule(text, this.lines[index + 1]) ||
      isRemark(text, false)
    )
  }

  private isAboveTask(index: number): boolean {
    const { text = UNFINISHED } = this.lines[index + 1] ?? {}
    return !text.endsWith(UNFINISHED) && !this.isClosing(index + 1) && this.month.hasTask
  }

  /** September 2027 – August 2028, among the first lines: when the plan runs, and no month heading. */
  private isPeriod(index: number): boolean {
    const text = this.lines[index]?.text ?? ''
    return (
      index < OPENING_LINES && isPeriodLine(text) && (monthHeadingOf(text)?.months.length ?? 0) > HALF_YEAR
    )
  }

  private readLine(index: number): void {
    const line = this.lines[index]
    if (line === undefined) return
    const { lead, text } = line
    const number = isMonthNumber(this.survey.monthNumbers, index) ? null : this.survey.numberOf(text)
    if (index === this.survey.titleIndex) {
      if (sectionKind(text) === 'schedule') this.section = 'schedule'
      this.isInGoalList = isGoalsTitle(text)
      if (this.isInGoalList) this.section = 'goals'
      this.blocks.push({ kind: 'heading', level: 0, number: '', lead, text })
      return
    }
    if (this.survey.review !== null && index >= this.survey.review.from && index < this.survey.review.to) {
      if (!this.readHeading(line, number, index)) this.blocks.push({ kind: 'paragraph', lead, text })
      this.section = 'other'
      return
    }
    if (line.endsMonth) this.month.end()
    if (this.survey.closingLines.has(index) && this.month.isOpen) {
      // A remark between two tasks leaves their month open.
      if (!this.isAboveTask(index)) this.month.end()
      else return this.month.addRemark(line)
    }
    if (
      line.isSideCell ||
      line.kind === 'paragraph' ||
      this.isPeriod(index) ||
      index === this.survey.signingMonthIndex
    ) {
      this.month.endWithParagraph(line)
      return
    }
    // 四、4月底举办…: a task that is numbered like a heading.
    const isTask = number !== null && number.level < 3 && this.survey.monthList.has(index)
    if (this.readLabelledGoal(line, number, index)) return
    if (this.readDueGoal(line, number)) return
    // Among goals, a leading date is a deadline, however many lines start with one.
    const isDatedGoal =
      this.section === 'goals' &&
      !this.month.isOpen &&
      this.survey.monthList.has(index) &&
      isGoalLine(text, true)
    const isRead =
      !isDatedGoal &&
      (this.readRecord(line, number) ||
        this.table.read(line) ||
        this.readMonth(line, number, index) ||
        this.readTimeLabel(line, number) ||
        (!isTask && this.readHeading(line, number, index)) ||
        this.readTask(line, number, index))
    if (!isRead) this.readProse(line, number)
    if (number !== null && number.level > 2) this.numbers.record(number)
  }

  /** 发展会员（目标：30人）: its labels say what it is, whatever its words look like. */
  private readLabelledGoal(
    { lead, text, sourceLine }: SourceLine,
    number: TypedNumber | null,
    index: number,
  ): boolean {
    if (index <= this.lastFieldLine) {
      this.blocks.push({ kind: 'paragraph', lead, text })
      return true
    }
    const prefix = number?.text ?? listMarker(text)
    const words = text.slice(prefix.length)
    const mayBeGoal = !this.month.isOpen && this.section !== 'schedule' && (number?.level ?? 3) > 2
    if (!mayBeGoal || this.survey.unnumberedHeadings.has(index) || this.marked.has(sourceLine)) return false
    const inGoals = this.section === 'goals'
    const next = inGoals && mayNameGoal(words) ? this.lines.slice(index + 1, index + 1 + MAX_FIELD_LINES) : []
    const end = next.findIndex((one) => !isFieldLine(one.text))
    const below = next.slice(0, end < 0 ? undefined : end).map((one) => one.text)
    if (!isLabelledGoal([words, ...below].join('\n'), inGoals)) return false
    this.lastFieldLine = index + below.length
    this.blocks.push({ kind: 'goal', lead, text: words, number: prefix })
    if (number !== null) this.numbers.record(number)
    return true
  }

  /** In a list of goals, a result with a deadline is a goal even without a figure. */
  private readDueGoal({ lead, text, sourceLine }: SourceLine, number: TypedNumber | null): boolean {
    if (!this.isInGoalList || this.month.isOpen || (number?.level ?? 3) < 3 || this.marked.has(sourceLine))
      return false
    const prefix = number?.text ?? listMarker(text)
    const words = text.slice(prefix.length)
    if ((prefix === '' && this.blocks.at(-1)?.kind !== 'goal') || !isDueResult(words)) return false
    this.blocks.push({ kind: 'goal', lead, text: words, number: prefix })
    if (number !== null) this.numbers.record(number)
    return true
  }

  /** 活动名称：… 时间：…: a labelled record. Under a month or among goals, only one of several lines counts. */
  private readRecord(line: SourceLine, number: TypedNumber | null): boolean {
    const prefix = number?.text ?? ''
    const mayBeRecord = (!this.month.isOpen && this.section !== 'goals') || line.text.includes('\n')
    const record =
      mayBeRecord && (number?.level ?? 3) > 2 ? taskRecordOf(line.text.slice(prefix.length)) : null
    // 合唱 / 时间：每天7:00 names no other month, so the open one goes on.
    if (record !== null && this.month.includes(record.when.months)) this.month.add(line, number)
    else if (record !== null) this.month.endWithTask(line, prefix)
    return record !== null
  }

  /** A month heading (三月份：), alone or followed by tasks, or a task that starts with its month. */
  private readMonth(line: SourceLine, number: TypedNumber | null, index: number): boolean {
    const { text } = line
    const months = line.month === undefined ? this.survey.timeHeadings.get(index) : [line.month]
    if (months !== undefined) {
      this.month.openAlone(months, line)
      return true
    }
    // May / March on City Hall: under a month heading, English words that run on are a task.
    if (this.month.hasOwnLine && RUNS_ON.test(text.slice((number?.text ?? listMarker(text)).length)))
      return false
    const isListed = this.survey.monthList.has(index)
    const inSchedule = this.section === 'schedule' || (number === null && this.month.isFollowedBy(text))
    const skip = number?.text.length ?? 0
    const above = this.lines[index - 1]?.text ?? ''
    const found = leadingMonthHeading(text, skip, inSchedule, isListed, above)
    const heading = isBeforePlan(found?.months ?? [], this.lines[this.survey.titleIndex]?.text) ? null : found
    if (heading !== null)
      heading.months = englishQuarter(text.slice(skip), this.survey.firstMonth)?.months ?? heading.months
    // 二、下半年工作安排 is a section heading.
    if (heading !== null && !(skip > 0 && (number?.level ?? 3) < 3 && isHalfYear(heading.months))) {
      const rest = text.slice(heading.end)
      // 1. 第一季度：迎新 / 活动：茶话会 / 时间：1月: the records below have their own dates.
      const next = rest === '' ? undefined : this.lines[index + 1]
      const headsRecords = (taskRecordOf(next?.text ?? '')?.when.months.length ?? 0) > 0
      // April – May: Rehearsing, styled as a heading, names the list below it.
      if (
        this.marked.has(line.sourceLine) &&
        monthsOfLabel(text.slice(skip)).length > (soundsLikeWork(rest) ? 1 : 0) &&
        startsWithListMarker(next?.text ?? '')
      )
        return false
      if (hasNoTasks(rest.trim())) this.month.endWithParagraph(line)
      else if (headsRecords) this.pushHeading(3, number?.text ?? '', line, text.length)
      else if (rest === '') this.month.openAlone(heading.months, line)
      else if (this.month.isDatedTask(text)) this.month.add(line, number)
      else this.month.openWith(heading.months, line, heading.end, skip > 0)
      return true
    }
    // 1、一月份…。…。: the number counts months, and the rest of the line can hold several tasks.
    const numbersMonths =
      isListed && (inSchedule || (number?.level ?? 3) < 3 || this.survey.monthList.get(index) === 'months')
    const from = number === null || !numbersMonths ? 0 : number.text.length
    const leading =
      number === null || numbersMonths ? leadingMonth(text.slice(from), isListed || inSchedule) : null
    if (leading === null) return false
    // 一季度工作 / 3月份召开大会。签订合同。: under an open month, every sentence is a task.
    if (
      hasNoTasks(text.slice(from + leading.length)) ||
      readsAsProse(text, !inSchedule && !isListed && !this.month.isOpen)
    ) {
      this.month.end()
      this.readProse(line, number)
      return true
    }
    if (this.month.isDatedTask(text) || this.month.holdsOtherTime(text)) this.month.add(line, number)
    else this.month.openWith(leading.months, line, from + leading.length, from > 0)
    return true
  }

  /** A schedule line that starts with a numeric date, a school week or a festival. */
  private readTimeLabel(line: SourceLine, number: TypedNumber | null): boolean {
    const mayBeDated = this.section === 'schedule' || DAY_RANGE.test(line.text)
    if (!mayBeDated || this.month.isOpen || (number?.level ?? 3) < 3) return false
    const prefix = number?.text ?? ''
    const text = line.text.slice(prefix.length)
    const date = dateLabel(text, this.survey.outlineSections, number !== null)
    if (date !== null) {
      this.month.openWith(date.months, line, prefix.length + date.length)
      this.month.end()
      return true
    }
    const months = occasionMonths(text)
    if (months !== null) this.blocks.push({ ...undatedItem(line.lead, prefix, text), months })
    return months !== null
  }

  private readHeading(line: SourceLine, number: TypedNumber | null, index: number): boolean {
    const { text } = line
    const markedLevel = this.marked.get(line.sourceLine) ?? this.survey.labelHeadings.get(index) ?? 0
    if (markedLevel > 0 && text.length <= MAX_HEADING_LENGTH) {
      if (number !== null) this.numbers.record(number)
      this.pushHeading(markedLevel, number?.text ?? '', line, text.length)
      return true
    }
    if (number === null) return this.readUnnumberedHeading(line, index)
    if (number.level > 2) return this.readDeepHeading(line, number)
    if (this.routineLevel > 0 && number.level > this.routineLevel) return false
    const expected = this.numbers.expected(number.level)
    if (
      this.month.isTaskNumber(number, expected) ||
      (this.month.hasOwnLine && number.level === 2 && /[A-H]/u.test(number.text))
    )
      return false
    const isAfterHeading =
      this.blocks.at(-1)?.kind === 'heading' ||
      isOutlineLeaf(this.lines, index - 1, this.survey.numberOf, this.section)
    const above = isAfterHeading ? '' : (this.lines[index - 1]?.text ?? '')
    const isInSeries =
      number.level === 1 && number.value === expected && (expected > 1 || this.survey.hasSecondHeading)
    const end = headingLength(text, number, isInSeries)
    if (
      end === 0 ||
      continuesSentence(above, number, expected, text) ||
      !this.numbers.isPlausible(number, text.slice(0, end))
    )
      return false
    this.numbers.record(number)
    const heading = text.slice(number.text.length, end)
    if (number.level > 1 && end === text.length && statesWork(heading, this.section === 'goals')) return false
    if (
      isOutlineLeaf(this.lines, index, this.survey.numberOf, this.section) &&
      (end === text.length || /^[\d.]+ [^。]+$/u.test(text))
    )
      return false
    this.pushHeading(number.level, number.text, line, end)
    return true
  }

  private readUnnumberedHeading(line: SourceLine, index: number): boolean {
    const { text } = line
    if (this.survey.bareNumerals.has(index) && !this.month.isOpen) {
      this.pushHeading(2, '', line, text.length)
      return true
    }
    const isWholeLine =
      this.survey.unnumberedHeadings.has(index) ||
      isWholeLineHeading(text, this.lines[index + 1], this.lines[this.survey.titleIndex]?.text)
    const length = isWholeLine ? text.length : this.month.isOpen ? 0 : standardHeadingLength(text)
    const stageLength = length === 0 ? stageHeadingLength(text) : 0
    if (length + stageLength === 0) return false
    this.pushHeading(stageLength > 0 ? 3 : 1, '', line, length + stageLength)
    return true
  }

  /** 3. Schedule, 2、工作目标: a short line with a list-style number is a heading if it names a section. */
  private readDeepHeading(line: SourceLine, { text: prefix, level, value }: TypedNumber): boolean {
    const rest = line.text.slice(prefix.length)
    const mayBeHeading = this.followsDeepHeading(rest, value) || (!this.month.isOpen && isDeepHeading(rest))
    // `statesWork` comes last: it is slow, and most lines are ruled out without it.
    if (level !== 3 || !mayBeHeading || statesWork(rest, this.section === 'goals')) return false
    // 1. Purpose / 2. Goals / 5. Calendar: a heading that counts on from the one above is of its level.
    const above = this.blocks.findLast(({ kind }) => kind === 'heading')
    const isSibling = value > 1 && typedNumber(above?.number ?? '')?.level === level
    this.pushHeading((isSibling && above?.level) || 3, prefix, line, line.text.length)
    this.lastDeepNumber = value
    return true
  }

  /** 4. Calendar / months with bullets / 5. Finance: the next heading, and not a task of the last month. */
  private followsDeepHeading(rest: string, value: number): boolean {
    const isNext = value > 1 && value === this.lastDeepNumber + 1 && value === this.numbers.expected(3)
    return isNext && fitsDeepHeading(rest)
  }

  /** Adds the line up to `end` as a heading, and the rest as prose. */
  private pushHeading(level: HeadingLevel, number: string, line: SourceLine, end: number): void {
    this.month.end()
    this.table.end()
    const text = line.text.slice(number.length, end)
    if (level <= this.routineLevel || this.routineLevel === 0)
      this.routineLevel = routineHeadingOf(text) === null ? 0 : level
    // 会议时间 / 3月7日上午: the date of an event is not a schedule.
    const kind = isTimeHeading(text) ? 'other' : sectionKind(text)
    if (this.section === 'goals' && isTerm(text)) this.section = 'other'
    if (level === 1 || kind === 'schedule' || (kind === 'goals' && text.length <= 10)) this.section = kind
    this.isInGoalList = kind === 'goals' && this.section === 'goals'
    this.blocks.push({ kind: 'heading', level, number, lead: line.lead, text })
    if (end < line.text.length) this.readProse({ lead: '', text: line.text.slice(end), sourceLine: -1 }, null)
  }

  private readTask(line: SourceLine, number: TypedNumber | null, index: number): boolean {
    const { text } = line
    if (this.survey.monthList.has(index) && number !== null) {
      this.month.end()
      const listed = listedItems(line, number)
      this.blocks.push(...listed)
      return listed.length > 0
    }
    if (this.month.isOpen && isAllYear(text)) {
      this.month.openUndated(line)
      return true
    }
    // In a table with owners, an unnumbered line among numbered tasks is another column's cell.
    const isOtherCell = this.survey.hasOwnerColumn && number === null && this.month.hasNumberedTasks
    if (
      this.month.isOpen &&
      (isOtherCell || this.survey.pageMarks.has(index) || isRemark(text, this.survey.hasOwnerColumn))
    ) {
      this.month.addRemark(line)
      return true
    }
    const next = this.lines[index + 1]
    const endsMonth =
      this.month.isEndedBy(line, number, monthHeadingOf(next?.text ?? '') !== null) ||
      isMonthGroupLabel(this.lines, index, this.survey.numberOf)
    if (endsSchedule(text, next) || isContestRule(text.slice(number?.text.length ?? 0)) || endsMonth) {
      this.month.end()
      return false
    }
    if (!this.month.isOpen) {
      // 2、3月组织春游: as an item its number is stored apart, so it is not read as two months.
      const isTask = this.survey.monthNumbers.get(index) === 'list' && !isGoalLine(text, true)
      const dated = this.section === 'schedule' || isTask ? datedLineTasks(line, number) : []
      if (
        dated.length === 0 &&
        this.section !== 'goals' &&
        isTaskAboveFields(text.slice(number?.text.length), next)
      )
        dated.push(undatedItem(line.lead, number?.text ?? '', text.slice(number?.text.length)))
      this.blocks.push(...dated)
      return dated.length > 0
    }
    if (hasMonthlessLabel(text)) this.month.endWithTask(line, '')
    else if (number === null && continuesTask(this.lines, index, this.survey.numberOf))
      this.month.continueTask(line)
    else this.month.add(line, number)
    return true
  }

  private readProse({ lead, text }: SourceLine, number: TypedNumber | null): void {
    if (spacedColumns(text) !== null) this.section = 'schedule' // 月份 活动内容 负责人: rows follow.
    // 春季举办一次书法比赛 is a task here too, and as a goal block it would give two rows.
    if (isGoalLine(text, this.section === 'goals') && !isSeasonalWork(text)) {
      const prefix = number?.text ?? listMarker(text)
      this.blocks.push({ kind: 'goal', lead, text: text.slice(prefix.length), number: prefix })
    } else this.blocks.push({ kind: 'paragraph', lead, text })
  }
}
