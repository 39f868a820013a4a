/** Finds, by their place and shape, the lines that close a list or a schedule, and the signature. */
import { isFieldLine } from '#shared/plan/fields.ts'
import { isIssuer } from '../front/signature.ts'
import { isListLine } from '../items/routine.ts'
import { isAction, namesWork } from '../items/workWords.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDetailLine } from '../phrases/details.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { hasPeriod, limitsAllSpending, namesOnlyMoney } from '../sums/stated.ts'
import { type Line, UNFINISHED } from '../text/lines.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { moneyIn } from '../values/proseSums.ts'
import { ROLES_ONLY } from './lineKinds.ts'
import { isSentence, shapeOfLine } from './lineShapes.ts'
import { endsSchedule } from './scheduleEnds.ts'

const MAX_SIGNATURE_LINES = 4
/** Ann Cole; A. Cole, Club Secretary; Ann (Chair). The group is the role. */
const NAME =
  /^[A-Z][\p{L}’'.-]*(?: [A-Z][\p{L}’'.-]*){0,2}(?:(?:,| [-–—]| (?=\()) ?\(?([\p{L} -]{3,40})\)?(?:,.{4,40})?)?$/u
/** In solidarity, */
const VALEDICTION = /^[A-Z][a-z]+(?: [a-z]+){0,4},$/u
/** Tasks are impersonal. A line that speaks to its readers, or about the plan itself, is none. */
const ADDRESSES_READER =
  /\b(?:I|(?<!-)[Yy]ou|me|[Pp]lease|[Tt]hanks|[Tt]his plan)\b|[!！]$|本(?:计划|方案)|[请迎](?:大家|各)/u

const endsInRole = (text: string): boolean =>
  ROLES_ONLY.test(text.split(' ').at(-1) ?? '') && /(?:r|ry|nt|on|ve)$/u.test(text) && !namesWork(text)

function isSigned(above: string, text: string, below: string): boolean {
  const [name, role] = NAME.exec(text) ?? []
  if (name === undefined || namesWork(text)) return VALEDICTION.test(text)
  return role
    ? endsInRole(role)
    : (isIssuer(text) && shapeOfLine(above) !== 'label') ||
        (NAME.exec(below)?.[1] === undefined && NAME.test(below) && endsInRole(below) && / /u.test(text))
}

/** The index of the first line of an English signature that ends the text; else the number of lines. */
export function signatureStart(lines: readonly Line[]): number {
  const texts = lines.map(({ text }) => text)
  const end = texts.length - Number(texts.at(-1)?.endsWith(UNFINISHED))
  let start = texts.length
  for (let index = end - 1; index > 1 && index >= end - MAX_SIGNATURE_LINES; index--) {
    const [above = '', text = '', below = ''] = texts.slice(index - 1, index + 2)
    if (
      shapeOfLine(above) === 'month' ||
      ['list', 'sentence', 'money', 'monthLine'].includes(shapeOfLine(text))
    )
      break
    if (isSigned(above, text, below)) start = index
  }
  return start
}

/** 全年控制在6万元以内, Total budget: £900. */
function isAboutAllMoney(text: string): boolean {
  const [sum] = moneyIn(text)
  const before = toSimplified(text.slice(0, sum?.start ?? Math.max(0, text.search(/[\d.]+[万萬]/u))))
  if (sum && !isFieldLine(text) && limitsAllSpending(before.trim(), sum.amount)) return true
  return hasPeriod(before) ? namesOnlyMoney(`${before}经费`) : !isFieldLine(text) && namesOnlyMoney(before)
}

const lacksEnd = (entries: readonly Line[]): boolean =>
  /[。；]$/u.test(entries.at(-2)?.text ?? '') && !entries.at(-1)?.text.endsWith('。')

const addresses = (one: string): boolean => ADDRESSES_READER.test(toSimplified(one))

const isMarked = ({ text: one }: Line): boolean => ['list', 'monthLine'].includes(shapeOfLine(one))

/** Whether a line at the end of a section is unlike the entries above it. */
function isUnlike({ text, isListed }: Line, entries: readonly Line[], isAboveSignature: boolean): boolean {
  if (isListLine(text) || isDetailLine(text) || shapeOfLine(text) === 'monthLine') return false
  if (isAboutAllMoney(text)) return true
  if (addresses(text) && !entries.some((one) => addresses(one.text))) return true
  if (
    !isSentence(text) ||
    isFieldLine(text) ||
    isAction(text.slice(0, 6)) ||
    datesIn(text).length > 0 ||
    frequencyIn(text)
  )
    return false
  // A line that she adds to a list that was there before needs no marker and may have any shape.
  if (entries.length < 2 || entries.some(({ kind }) => kind) || (isListed && !isAboveSignature)) return false
  // 给退休职工送年货。: a single Chinese clause has the shape of a task. And a line may complete the entry above.
  if (/^[^，]+。$/u.test(text) || lacksEnd(entries)) return false
  return (
    entries.filter((one) => /[。；;.!！]$/u.test(one.text)).length <= entries.length / 4 ||
    (entries.length > 2 && entries.every(isMarked))
  )
}

const MAX_CLOSING_LINES = 6

/** The indexes of the closing lines of each section. */
export function closingLines(lines: readonly Line[], isHeading: (index: number) => boolean): Set<number> {
  const signature = signatureStart(lines)
  const found = new Set([...lines.keys()].slice(signature))
  const sections: (Line & { index: number })[][] = [[]]
  for (const [index, line] of lines.slice(0, signature).entries())
    if (isHeading(index)) sections.push([])
    else if (!line.text.endsWith(UNFINISHED)) sections.at(-1)?.push({ ...line, index })
  for (const section of sections) {
    const first = section.findIndex(({ text }) => ['month', 'monthLine', 'list'].includes(shapeOfLine(text)))
    if (first < 0) continue
    for (let at = Math.max(first + 1, section.length - MAX_CLOSING_LINES); at < section.length; at++) {
      if (shapeOfLine(section[at - 1]?.text ?? '') === 'month') continue
      const entries = section.slice(first, at).filter(({ text }) => shapeOfLine(text) !== 'month')
      const rest = section.slice(at)
      const end = rest.findIndex(({ text }, below) => endsSchedule(text, rest[below + 1]))
      const closing = end < 0 ? rest : rest.slice(0, end)
      const isAboveSignature = end >= 0 || found.has((rest.at(-1)?.index ?? 0) + 1)
      if (!closing.every((line) => isUnlike(line, entries, isAboveSignature))) continue
      for (const { index } of closing) found.add(index)
      break
    }
  }
  return found
}
