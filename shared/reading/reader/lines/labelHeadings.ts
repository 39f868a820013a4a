/** Headings that only their shape and their neighbours tell from tasks. */
import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isIssuer } from '../front/signature.ts'
import { routineHeadingOf } from '../items/routine.ts'
import { namesOnlyMoney } from '../sums/stated.ts'
import { type SourceLine, UNFINISHED } from '../text/lines.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { signatureStart } from './closingLines.ts'
import { headsLines } from './headingSigns.ts'
import { isMonth, isPlain, type Look, lookOf } from './lineLook.ts'
import { hasOwnerColumn } from './lineKinds.ts'
import { isLabel, isSentence, namesSection, shapeOfLine } from './lineShapes.ts'
import { standardHeadingLength } from './outline.ts'
import { endsSchedule } from './scheduleEnds.ts'
import { SALUTATION_OR_FIELD } from './unnumberedHeadings.ts'

const TERM =
  /^(?:(?:spring|summer|autumn|fall|winter|first|second|third|michaelmas|lent|easter) (?:term|semester|half)(?: [\d/–-]{4,9})?|(?:term|semester) (?:\d|one|two|three|four)|(?:第[一二]|[上下]|[春秋]季)[学學]期)\s?[:：]?$/iu
export const isTerm = (text: string): boolean => TERM.test(text)
const HAN = /\p{Script=Han}/u

/** 1. Purpose / a paragraph / 2. Social events / a paragraph: a series of labels, each above its own text. */
function numberedHeadings(texts: readonly string[]): number[] {
  const labels = texts.flatMap((text, index) => {
    const number = typedNumber(text)
    const label = text.slice(number?.text.length)
    if (!number || (number.level !== 3 && !/^\d\) /u.test(text)) || !isLabel(label)) return []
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

/** A text with a greater share of labels is a table that was copied cell by cell. */
const MAX_LABEL_SHARE = 0.7
/** A label is compared with this many lines above it, which keeps reading linear. */
const MAX_RUN = 40

const startsList = ({ text, kind }: SourceLine): boolean =>
  !kind && (isMonth(lookOf(text)) || (shapeOfLine(text) === 'list' && (typedNumber(text)?.value ?? 1) === 1))

/** False for a salutation, a field, a signature, and an entry that was typed after a supplied number or dash. */
function mayBeHeading(label: string, [line, below]: readonly SourceLine[], isInMonth: boolean): boolean {
  if (!line || !below || line.kind || line.isSideCell || routineHeadingOf(label) !== null) return false
  if (
    endsSchedule(below.text) &&
    !/^[A-Z]\w+: \D/u.test(below.text) &&
    !isSentence(below.text) &&
    standardHeadingLength(below.text) === 0 &&
    sumsInProse(below.text).length === 0
  )
    return false
  if (namesSection(label)) return true
  // This year we intend to: a sentence that its list completes.
  if (/^(?:\S+ ){4,}to:$/u.test(line.text)) return false
  if (SALUTATION_OR_FIELD.test(label) || isIssuer(label)) return false
  return !line.isListed || namesOnlyMoney(label) || (!isInMonth && startsList(below))
}

/** A few words that are no month, no month's first task, and no entry of a list. */
const isCandidate = (above: Look, line: Look, below: Look): boolean =>
  line.isBare &&
  !isMonth(line) &&
  above.shape !== 'month' &&
  /[\p{L}\uFFFC]|\d{3}/u.test(below.words) &&
  typedNumber(line.marker) === null &&
  (line.marker === '' || ![above.marker, below.marker].includes(line.marker))

/** Labels without a number. In a Chinese text that numbers or styles its sections, only those after its last month count. */
function plainHeadings(
  lines: readonly SourceLine[],
  { titleIndex, isHeading, hasOutline }: Outline,
): number[] {
  const texts = lines.slice(0, signatureStart(lines)).map(({ text }) => text)
  if (texts.at(-1)?.endsWith(UNFINISHED)) texts.pop()
  const looks = texts.map((text) => lookOf(text))
  const lookAt = (index: number): Look => looks[index] ?? lookOf('')
  const lastMonth = looks.findLastIndex(
    (look, at) => isMonth(look) && at < texts.length - Number(look.shape === 'month'),
  )
  const isTable =
    hasOwnerColumn(lines) ||
    looks.filter(({ shape }) => shape === 'label').length > MAX_LABEL_SHARE * Math.max(texts.length, 12)
  const isLone = (look: Look, at: number): boolean =>
    at > titleIndex &&
    isPlain(look) &&
    lookAt(at - 1).shape !== 'month' &&
    ![lookAt(at - 1), lookAt(at + 1)].some(isPlain)
  const counts = { lines: texts.length, lone: looks.filter(isLone).length }
  const isRunIn = (index: number): boolean => /[:：].{2}/u.test(texts[index] ?? '')
  const found: number[] = []
  let [last, isInMonth] = [titleIndex, false]
  for (const [index, line] of looks.entries()) {
    if (index <= titleIndex) continue
    const [above, below] = [lookAt(index - 1), lookAt(index + 1)]
    const isAfterSchedule = isInMonth && index > lastMonth
    const isFound: boolean =
      (isAfterSchedule || (!isTable && !(hasOutline && HAN.test(line.words)))) &&
      isCandidate(above, line, below) &&
      (isInMonth || !isHeading(index)) &&
      (!isHeading(index + 1) || isRunIn(index + 1)) &&
      mayBeHeading(line.words, lines.slice(index, index + 2), isInMonth) &&
      headsLines({
        line,
        above,
        below,
        afterNext: lookAt(index + 2),
        heading: last > titleIndex ? looks[last] : undefined,
        run: looks.slice(
          Math.max(last > titleIndex && isRunIn(last) ? last : last + 1, index - MAX_RUN),
          index,
        ),
        isBetweenMonths: isInMonth && !isAfterSchedule,
        isAboveFirstMonth: !isInMonth && isMonth(below),
        counts,
      })
    if (isFound) found.push(index)
    if (isFound || isHeading(index)) [last, isInMonth] = [index, false]
    else isInMonth ||= isMonth(line)
  }
  // A Chinese text seldom has a single section without a known name.
  const isAlone =
    found.length === 1 && lastMonth < 0 && !texts.some((_, at) => at > titleIndex && isHeading(at))
  return found.filter((at) => !isAlone || !HAN.test(lookAt(at).words) || namesSection(lookAt(at).words))
}

/** `isHeading` says whether another rule makes a line a heading, and `hasOutline` whether it does so by number or style. */
type Outline = { titleIndex: number; isHeading: (index: number) => boolean; hasOutline: boolean }

/** Their levels by line index. */
export function labelHeadings(
  lines: readonly SourceLine[],
  outline: Outline,
): ReadonlyMap<number, HeadingLevel> {
  const { titleIndex, isHeading, hasOutline } = outline
  const texts = lines.map(({ text }) => text)
  const numbered = numberedHeadings(texts).filter((index) => !hasOutline || !HAN.test(texts[index] ?? ''))
  const level = [...texts.keys()].slice(titleIndex + 1, numbered[0] ?? 0).some(isHeading) ? 3 : 1
  // Above a later section that has a number or a style, a label is a subheading.
  const lastOutlined = hasOutline ? texts.findLastIndex((_, index) => isHeading(index)) : -1
  return new Map<number, HeadingLevel>([
    ...(numbered.length > 0 ? [] : plainHeadings(lines, outline)).map(
      (index) => [index, index < lastOutlined ? 2 : 1] as const,
    ),
    ...numbered.map((index) => [index, level] as const),
    ...texts.flatMap((text, index) =>
      isTerm(text) && (!HAN.test(text) || isMonth(lookOf(texts[index + 1] ?? '')))
        ? [[index, 2] as const]
        : [],
    ),
  ])
}
