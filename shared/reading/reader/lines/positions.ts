/** Decides by its place what each arriving line is: a goal among aims, a task if it has a time, a cost or an income in a budget. */
import type { LineRow } from '#shared/plan/blocks/row.ts'
import { fieldsIn, isFieldLine } from '#shared/plan/fields/fields.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { type NewBlock, undatedItem } from '../items/monthRun.ts'
import { isTitle } from '../front/sections.ts'
import { goalsIn } from '../goals/goals.ts'
import { withoutLineDate } from '../phrases/lineDates.ts'
import { looseMonths } from '../phrases/looseMonths.ts'
import { hasLimitOrIncome } from '../sums/sentenceSums.ts'
import { sentencesIn } from '../text/clauses.ts'
import { TABLE, UNFINISHED } from '../text/lines.ts'
import {
  isAboutAllMoney,
  isAim,
  isEmptyMonth,
  opensColumns,
  hasDateAndWork,
  isListLine,
  isPricedLine,
  labelOf,
  lineMarkerOf,
  numericDateOf,
  startsWithTime,
  type ListOf,
} from './listLines.ts'
import { hasOwnerColumn } from './lineKinds.ts'
import { hasBlankAbove, joinSentences, releaseFollowers, startsLine } from './monthLines.ts'

/** `isFixed` is for a line that the classifier knows to be no row, such as a signature or a part of last year's review. */
export type DecideRows = (blocks: readonly NewBlock[], isFixed: (block: NewBlock) => boolean) => NewBlock[]

const decided = (block: NewBlock, row: LineRow): NewBlock => ({ ...block, row })

/** A line's number and its words, whether or not the classifier has parted them. */
function partsOf({ number, text }: NewBlock): { number: string; text: string } {
  const own = number ? '' : lineMarkerOf(text)
  return { number: number || own, text: text.slice(own.length) }
}

const asGoal = (block: NewBlock): NewBlock => ({
  kind: 'goal',
  lead: block.lead,
  ...partsOf(block),
  row: 'goal',
})

function asTask(block: NewBlock): NewBlock {
  const { number, text } = partsOf(block)
  const task = decided(undatedItem(block.lead ?? '\n', number, text), 'task')
  // The reader takes 9.10 for a date only where it is stored as one.
  const date = number === '' ? numericDateOf(text) : null
  return date
    ? {
        ...task,
        months: date.months,
        monthHeading: text.slice(0, date.length),
        text: text.slice(date.length),
      }
    : task
}

/** 一、亲子讲座 above 时间：三月；负责人：王芳: a task that is numbered like a heading. */
function isRecordTitle({ text }: NewBlock, next: NewBlock | undefined): boolean {
  const names =
    next?.kind === 'paragraph' && isFieldLine(next.text) ? fieldsIn(next.text).map(({ name }) => name) : []
  return isListLine(text) && names.includes('due') && names.length > 1
}

/** Whether a budget's heading is just a priced line. A numbered one may open another section, or a group of lines. */
function isBudgetLine({ level = 0, number, text }: NewBlock, next: NewBlock | undefined): boolean {
  const isLeaf = next === undefined || (next.level ?? typedNumber(next.text)?.level ?? Infinity) <= level
  return level > 0 && (!number || isLeaf) && isPricedLine(text, true)
}

const MIN_DATED_LINES = 3

/** Whether each line is in a schedule, where its date may stand anywhere. The plan has several dated lines, and its section another. */
function scheduleLines(blocks: readonly NewBlock[], dated: readonly boolean[]): boolean[] {
  const lines = blocks.map(({ level, monthHeading }, at) => ({
    level,
    hasDate: Boolean(monthHeading) || dated[at],
  }))
  const count = (some: typeof lines): number => some.filter(({ hasDate }) => hasDate).length
  const hasSchedule = count(lines) >= MIN_DATED_LINES
  return splitRuns(lines, ({ level = 2 }) => level > 1).flatMap((section) => {
    const isSchedule = hasSchedule && count(section) > 1
    return section.map(() => isSchedule)
  })
}

type LineTest = (block: NewBlock, at: number) => boolean

/** Whether each line is in a run of lines that `fit`, one of which `isSure`. The others are then of its kind, under any heading. */
function inListOf(
  blocks: readonly NewBlock[],
  fits: LineTest,
  isSure: (block: NewBlock) => boolean,
): boolean[] {
  const lines = blocks.map((block, at) => ({ block, isFit: fits(block, at) }))
  return splitRuns(lines, (next, last) => next.isFit && last.isFit && !hasBlankAbove(next.block)).flatMap(
    (run) => {
      const isList = run.length > 1 && run.some(({ block }) => isSure(block))
      return run.map(() => isList)
    },
  )
}

/** Whether a budget's paragraph is sentences about its money. One with a month may set work, unless it tells of a limit or an income. */
function explainsBudget(text: string, isShort: boolean): boolean {
  const isProse = isShort ? sentencesIn(text).length > 1 : /[。，]|[,.](?: |$)/u.test(text)
  return isProse && !isFieldLine(text) && (looseMonths(text).length === 0 || hasLimitOrIncome(text))
}

const hasBullet = (block: NewBlock): boolean => /^[^\p{L}\p{N}(（]+$/u.test(partsOf(block).number)

export const decideRows: DecideRows = (classified, isFixed) => {
  const blocks = releaseFollowers(joinSentences(classified))
  const isFree = (block: NewBlock, at: number): boolean =>
    (block.kind === 'paragraph' || block.kind === 'goal') &&
    !isFixed(block) &&
    (startsLine(block) || (blocks[at - 1]?.level ?? 0) > 1) &&
    blocks[at + 1]?.lead !== '' &&
    isListLine(block.text) &&
    !isFieldLine(block.text) &&
    !isTitle(block.text)
  const dated = blocks.map((block, at) => isFree(block, at) && hasDateAndWork(block.text))
  const isInSchedule = scheduleLines(blocks, dated)
  const isScheduled: LineTest = ({ text }, at) =>
    dated[at] === true && (isInSchedule[at] === true || startsWithTime(text))
  const isInPrices = inListOf(
    blocks,
    (block, at) => isFree(block, at) && !isScheduled(block, at) && isPricedLine(block.text, true),
    ({ text }) => isPricedLine(text),
  )
  const isAmongGoals = inListOf(
    blocks,
    (block, at) => isFree(block, at) && !dated[at] && hasBullet(block),
    ({ kind, text }) => kind === 'goal' || (/\d/u.test(text) && goalsIn(text).length > 0),
  )
  // In a table that was copied cell by cell, 目标 is only a column's name.
  const hasCellLines = hasOwnerColumn(blocks)
  let [list, section] = ['other', 'other'] as [ListOf, ListOf]
  let [hasLines, hasTasks, hasColumns] = [false, false, false]
  return blocks.map((block, at): NewBlock => {
    const { kind, text, level } = block
    const isHeading = kind === 'heading'
    // A table in plain text, and figures under 单位：万元, have rules of their own.
    hasColumns = opensColumns(block) || (hasColumns && (level ?? 2) > 1)
    if (
      isHeading &&
      !hasColumns &&
      (list === 'costs' || list === 'income') &&
      isBudgetLine(block, blocks[at + 1])
    )
      return {
        kind: 'paragraph',
        lead: block.lead,
        text: (block.number ?? '') + text,
        row: list === 'costs' ? 'cost' : list,
      }
    if (isHeading && (level ?? 0) > 1 && list === 'other' && isRecordTitle(block, blocks[at + 1]))
      return asTask(block)
    const label = isHeading || kind === 'paragraph' ? labelOf(block) : undefined
    if (isHeading && (level ?? 0) <= 1) section = label ?? 'other'
    if (isHeading || label) {
      list = section === 'past' ? section : (label ?? (section === 'aims' ? 'other' : section))
      hasLines = false
      return block
    }
    // A blank line ends a list of aims, unless its numbers go on.
    const goesOn = partsOf(block).number !== '' && partsOf(blocks[at - 1] ?? block).number !== ''
    if (hasLines && list === 'aims' && hasBlankAbove(block) && !goesOn) list = 'other'
    hasLines = true
    // After a bullet, or in a schedule without a header, bars only part the fields of a list's line.
    const isListed = hasBullet(block) || (list === 'other' && dated[at] && isInSchedule[at])
    if (hasColumns || (isListed ? /\t/u : /[\t|｜]/u).test(text)) return block
    if (kind === 'monthlyItem') {
      if (list === 'aims') list = 'other'
      hasTasks = true
      return isAboutAllMoney(text) ? block : decided(block, 'task')
    }
    if (kind === 'paragraph' && isEmptyMonth(text)) return decided(block, 'none')
    const isTask = list === 'other' && isScheduled(block, at) && !isAim(text)
    // A sentence with a date and a target may be a task, a goal or both, and the rules for prose say which.
    if (
      isTask &&
      (isPricedLine(text, true) || (kind === 'paragraph' && goalsIn(withoutLineDate(text)).length === 0))
    ) {
      hasTasks = true
      return asTask(block)
    }
    const isCost = list === 'costs' || (list === 'other' && hasTasks && !isAim(text))
    // The classifier takes any line with a figure for a goal.
    if (kind === 'goal' && isCost && (isInPrices[at] || isPricedLine(text, list === 'costs')))
      return { kind: 'paragraph', lead: block.lead, text: (block.number ?? '') + text, row: 'cost' }
    if (kind === 'goal') return list === 'aims' || isListLine(text) ? asGoal(block) : block
    hasTasks ||= text === TABLE
    // The sentences of a budget explain its figures, and set no goal.
    const isBudget = list === 'costs' || list === 'income'
    if (isBudget && kind === 'paragraph' && explainsBudget(text, isFree(block, at)))
      return decided(block, 'none')
    if (!isFree(block, at) || !startsLine(block) || list === 'past' || list === 'prose') return block
    const isPlainAim = /\p{L}/u.test(text) && !hasCellLines && !text.endsWith(UNFINISHED)
    if (list === 'aims' ? isPlainAim || lineMarkerOf(text) !== '' : isAim(text)) return asGoal(block)
    if (isAmongGoals[at] && list === 'other' && !hasTasks) return asGoal(block)
    if (list === 'income' || list === 'costs')
      return isPricedLine(text, true) ? decided(block, list === 'costs' ? 'cost' : list) : block
    return hasTasks && (isInPrices[at] || isPricedLine(text)) ? decided(block, 'cost') : block
  })
}
