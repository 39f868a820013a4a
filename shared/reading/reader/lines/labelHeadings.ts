/** Headings that only their shape and their neighbours tell from tasks. */
import type { HeadingLevel } from '#shared/plan/block.ts'
import { typedNumber } from '#shared/plan/numbering.ts'
import { sectionKind } from '../front/sections.ts'
import { isIssuer } from '../front/signature.ts'
import { routineHeadingOf } from '../items/routine.ts'
import { isAction } from '../items/workWords.ts'
import { namesOnlyMoney } from '../sums/stated.ts'
import { type Line, TABLE, UNFINISHED } from '../text/lines.ts'
import { sumsIn } from '../values/proseSums.ts'
import { signatureStart } from './closingLines.ts'
import { hasOwnerColumn, isRemark } from './lineKinds.ts'
import { isLabel, isSentence, type LineShape, namesSection, shapeOfLine } from './lineShapes.ts'
import { standardHeadingLength } from './outline.ts'
import { endsSchedule } from './scheduleEnds.ts'
import { SALUTATION_OR_FIELD } from './unnumberedHeadings.ts'

const TERM =
  /^(?:(?:spring|summer|autumn|fall|winter|first|second|third|michaelmas|lent|easter) (?:term|semester)(?: [\d/–-]{4,9})?|(?:term|semester) (?:\d|one|two|three|four))\s?:?$/iu
const HAN = /\p{Script=Han}/u

/** 1. Purpose / a paragraph / 2. Social events / a paragraph: a series of labels, each above its own text. */
function numberedHeadings(texts: readonly string[]): number[] {
  const labels = texts.flatMap((text, index) => {
    const number = typedNumber(text)
    const label = text.slice(number?.text.length)
    if (number?.level !== 3 || !isLabel(label)) return []
    const [above = '', below] = [texts[index - 1], texts[index + 1]]
    const isNamed = namesSection(label)
    const isInList =
      (typedNumber(below ?? '')?.value === number.value + 1 && !below?.endsWith(UNFINISHED)) ||
      (typedNumber(above)?.value === number.value - 1 && !isNamed)
    if (below === undefined || isInList || shapeOfLine(above) === 'month') return []
    return { index, value: number.value, isNamed }
  })
  const found: number[] = []
  let next = labels.find(({ value }) => value === 1)
  while (next !== undefined) {
    const last = next
    const after = (step: number): typeof next =>
      labels.find(({ index, value }) => index > last.index && value === last.value + step)
    found.push(last.index)
    // 1, 2, 4: a section was deleted. The number is skipped only if no label has it.
    next = after(1) ?? after(2)
  }
  // In Chinese, such a series is more often a list of measures.
  const hasName = labels.some(({ index, isNamed }) => isNamed && found.includes(index))
  return hasName || (found.length > 1 && !HAN.test(texts[found[0] ?? 0] ?? '')) ? found : []
}

/** A. Staffing, Part 1: Aims. */
const ENUMERATOR = /^(?:[A-H][.)]|[A-Z][a-z]{3,8} (?:\d[:.]?(?: [-–—])?|[A-H](?:[:.]| [-–—]))) (?=[A-Z])/u
/** A text with a greater share of labels is a table that was copied cell by cell. */
const MAX_LABEL_SHARE = 0.5
/** A label is compared with this many tasks above it, which keeps reading linear. */
const MAX_TASKS = 40

/** A label and its neighbours. `tasks` are the lines since the first month above it, if no heading came between. */
type Place = {
  text: string
  above: string
  below: string
  isSetOff: boolean
  isNearEnd: boolean
  tasks: string[] | null
}

const isMonth = (shape: LineShape): boolean => shape === 'month' || shape === 'monthLine'

/** Whether a label heads the lines below it, and is no entry of the list above it. */
function headsLines(
  { text, above, below, isSetOff, isNearEnd, tasks }: Place,
  hasLaterMonth: boolean,
): boolean {
  const [before, after] = [shapeOfLine(above), shapeOfLine(below)]
  const isNamed = namesSection(text)
  if (tasks === null) {
    if (isNamed || isSetOff || /[:：]$/u.test(text)) return true
    if (after === 'label' || before === 'label') return after === 'list' || isMonth(after)
    return before !== after || !['dated', 'money', 'fragment'].includes(after) || isRemark(text, false)
  }
  if (before === 'month' || isAction(text)) return false
  const shapes = new Set(tasks.map(shapeOfLine))
  if (hasLaterMonth) return !shapes.has('month') && !shapes.has('label') && !HAN.test(text) && isSetOff
  if (isRemark(text, false)) return false
  const hasPlainTasks = [...shapes].some((shape) => shape !== 'list' && !isMonth(shape))
  const hasSum = after === 'money' || sumsIn(below).length > 0
  const hasBody = isSentence(below) || below === TABLE || after === 'list'
  const isBudget = (isNamed && sectionKind(text) === 'budget') || namesOnlyMoney(text)
  if ((isNamed || isBudget) && (isBudget ? hasSum || !hasPlainTasks : hasBody || hasSum)) return true
  if (HAN.test(text)) return !shapes.has('label') && tasks.length > 2 && (hasSum || after === 'sentence')
  if (
    !shapes.has('label') &&
    tasks.length > 2 &&
    (hasBody || hasSum || (!hasPlainTasks && after !== 'label'))
  )
    return true
  // Among tasks of a few words, the last one may stand above a closing sentence.
  const mayBeTask = isNearEnd && !hasSum && shapes.has('label')
  return hasBody && (isSetOff || (isSentence(below) && !shapes.has('sentence') && !mayBeTask))
}

const startsList = ({ text, kind }: Line): boolean =>
  !kind &&
  (isMonth(shapeOfLine(text)) || (shapeOfLine(text) === 'list' && (typedNumber(text)?.value ?? 1) === 1))

/** False for a salutation, a field, a signature, and an entry that was typed after a supplied number or dash. */
function mayBeHeading(label: string, [line, below]: readonly Line[], isInMonth: boolean): boolean {
  if (!line || !below || line.kind || line.isSideCell || routineHeadingOf(label) !== null) return false
  if (
    endsSchedule(below.text) &&
    !isSentence(below.text) &&
    standardHeadingLength(below.text) === 0 &&
    sumsIn(below.text).length === 0
  )
    return false
  if (namesSection(label)) return true
  // This year we intend to: a sentence that its list completes.
  if (/^(?:\S+ ){4,}\S+:$/u.test(label)) return false
  if (SALUTATION_OR_FIELD.test(label) || isIssuer(label) || endsSchedule(label)) return false
  return !line.isListed || namesOnlyMoney(label) || (!isInMonth && startsList(below))
}

/** 费用（单位：元） is a label, despite its note. */
function withoutUnit({ text }: Line): string {
  const name = text.replace(/ ?[（(][^()（）]{1,12}[)）]$/u, '')
  return name !== text && namesOnlyMoney(name) ? name : text
}

/** Labels without a number. In a text that numbers or styles its sections, only those after its last month count. */
function plainHeadings(lines: readonly Line[], { titleIndex, isHeading, hasOutline }: Outline): number[] {
  const texts = lines.slice(0, signatureStart(lines)).map(withoutUnit)
  const shapes = texts.map((text) => shapeOfLine(text.replace(ENUMERATOR, '')))
  const lastMonth = shapes.findLastIndex(
    (shape, at) => isMonth(shape) && at < texts.length - Number(shape === 'month'),
  )
  const isTable =
    hasOwnerColumn(lines) ||
    shapes.filter((shape) => shape === 'label').length > MAX_LABEL_SHARE * Math.max(texts.length, 12)
  const found: { index: number; isSure: boolean }[] = []
  const isWholeHeading = (index: number): boolean => isHeading(index) && !/[:：]./u.test(texts[index] ?? '')
  let tasks: string[] | null = null
  for (const [index, whole] of texts.entries()) {
    const [above = '', below = UNFINISHED, line] = [texts[index - 1], texts[index + 1], lines[index]]
    const text = whole.replace(ENUMERATOR, '')
    const isAfterSchedule = lastMonth >= 0 && index > lastMonth && (tasks !== null || !HAN.test(text))
    const isCandidate =
      shapes[index] === 'label' &&
      index > titleIndex &&
      (tasks !== null || !isHeading(index)) &&
      (isAfterSchedule || (!hasOutline && !isTable)) &&
      !isWholeHeading(index + 1) &&
      !below.endsWith(UNFINISHED) &&
      mayBeHeading(text, lines.slice(index, index + 2), tasks !== null)
    const isSetOff =
      text !== whole ||
      /^[A-Z][^a-z]{4,}$/u.test(text) ||
      (isAfterSchedule && /\n\s*\n/u.test(line?.lead ?? ''))
    const isNearEnd = (texts[index + 2] ?? UNFINISHED).endsWith(UNFINISHED)
    // Right below a heading stands its first entry, and below the title its author.
    const isFirst =
      index === titleIndex + 1
        ? shapes[index + 1] === 'label' && !namesSection(text)
        : isWholeHeading(index - 1) || found.at(-1)?.index === index - 1
    if (
      isCandidate &&
      !isFirst &&
      headsLines(
        { text, above: index === titleIndex + 1 ? '' : above, below, isSetOff, isNearEnd, tasks },
        index < lastMonth,
      )
    ) {
      found.push({
        index,
        isSure: isAfterSchedule || namesSection(text) || (lastMonth > index && shapes[index + 1] === 'list'),
      })
      tasks = null
    } else if (isHeading(index)) tasks = null
    else if (tasks !== null || isMonth(shapes[index] ?? 'label'))
      tasks = [...(tasks ?? []).slice(-MAX_TASKS), whole]
  }
  const isAlone = found.length === 1 && !texts.some((_, index) => index > titleIndex && isHeading(index))
  return found.flatMap(({ index, isSure }) => (isSure || !isAlone ? index : []))
}

/** `isHeading` says whether another rule makes a line a heading, and `hasOutline` whether it does so by number or style. */
type Outline = { titleIndex: number; isHeading: (index: number) => boolean; hasOutline: boolean }

/** Their levels by line index. */
export function labelHeadings(lines: readonly Line[], outline: Outline): ReadonlyMap<number, HeadingLevel> {
  const { titleIndex, isHeading, hasOutline } = outline
  const texts = lines.map(({ text }) => text)
  const numbered = numberedHeadings(texts).filter((index) => !hasOutline || !HAN.test(texts[index] ?? ''))
  const level = [...texts.keys()].slice(titleIndex + 1, numbered[0] ?? 0).some(isHeading) ? 3 : 1
  return new Map<number, HeadingLevel>([
    ...(numbered.length > 0 ? [] : plainHeadings(lines, outline)).map((index) => [index, 1] as const),
    ...numbered.map((index) => [index, level] as const),
    ...texts.flatMap((text, index) => (TERM.test(text) ? [[index, 2] as const] : [])),
  ])
}
