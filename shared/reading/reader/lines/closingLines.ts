/** Finds, by their place and shape, the lines that close a list or a schedule, and the signature. */
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { isIssuer } from '../front/signature.ts'
import { remarkSign } from '../items/remarks.ts'
import { soundsLikeWork } from '../items/workWords.ts'
import { isDetailLine } from '../phrases/details.ts'
import { hasPeriod, limitsAllSpending, namesOnlyMoney } from '../sums/stated.ts'
import { type SourceLine, UNFINISHED } from '../text/lines.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { moneyIn } from '../values/proseSums.ts'
import { isRemark, ROLES_ONLY } from './lineKinds.ts'
import { isMonth, type Look, lookOf } from './lineLook.ts'
import { isAside } from './remarkSigns.ts'
import { shapeOfLine } from './lineShapes.ts'
import { endsSchedule } from './scheduleEnds.ts'

export const MAX_SIGNATURE_LINES = 4
/** Ann Cole; A. Cole, Club Secretary; Ann (Chair). The group is the role. */
const NAME =
  /^[A-Z][\p{L}’'.-]*(?: [A-Z][\p{L}’'.-]*){0,2}(?:(?:,| [-–—]| (?=\()) ?\(?([\p{L} -]{3,40})\)?(?:,.{4,40})?)?$/u
/** In solidarity, */
const VALEDICTION = /^[A-Z][a-z]+(?: [a-z]+){0,4},(?:$|\n)/u

const endsInRole = (text: string): boolean =>
  ROLES_ONLY.test(text.split(' ').at(-1) ?? '') && /(?:r|ry|nt|on|ve)$/u.test(text) && !soundsLikeWork(text)

function isSigned(above: string, text: string, below: string): boolean {
  const [name, role] = NAME.exec(text) ?? []
  if (name === undefined || soundsLikeWork(text)) return VALEDICTION.test(text)
  return role
    ? endsInRole(role)
    : (isIssuer(text) && shapeOfLine(above) !== 'label') ||
        (NAME.exec(below)?.[1] === undefined && NAME.test(below) && endsInRole(below) && / /u.test(text))
}

/** A line of an English signature, given that its date is below: a name, a role, both, or a valediction. */
export function mayBeSigner(line: string): boolean {
  const [, label, rest = ''] = /^([^:]+): (.+)/u.exec(line) ?? []
  const text = label && (label.startsWith('Signed') || endsInRole(label)) ? rest : line
  const [name, role] = NAME.exec(text) ?? []
  if (name === undefined) return VALEDICTION.test(text)
  return (
    !soundsLikeWork(text) &&
    !/\p{Ll}{3}\.$/u.test(text) &&
    (role === undefined || endsInRole(role) || /^\p{Lu}/u.test(role))
  )
}

/** The index of the first line of an English signature that ends the text; else the number of lines. */
export function signatureStart(lines: readonly SourceLine[]): number {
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

/** A line is compared with this many entries above it, which keeps reading linear. */
const MAX_RUN = 40

const MAX_CLOSING_LINES = 4

const opensRun = (look: Look): boolean => isMonth(look) || look.shape === 'list'

/** False for a line that other rules read: a marked entry, a field, a table row, or a known remark. */
const isUndecided = ({ text, kind }: SourceLine): boolean =>
  !kind &&
  !opensRun(lookOf(text)) &&
  !isDetailLine(text) &&
  !isFieldLine(text) &&
  !endsSchedule(text) &&
  !isRemark(text, false) &&
  !/[\t|｜]/u.test(text)

type NumberedLine = SourceLine & { index: number }

/** The indexes of the remarks among the lines of one section, from its first month or list entry on. */
function remarksIn(run: readonly NumberedLine[], hasSignature: boolean): number[] {
  const found: number[] = []
  const entries: Look[] = []
  const end = run.findLastIndex(({ text }, at) => !endsSchedule(text, run[at + 1])) + 1
  const lastEntry = run.slice(0, end).findLastIndex(({ text }) => opensRun(lookOf(text)))
  const isOld = run.some(({ kind }) => kind)
  for (const [at, line] of run.entries()) {
    const { text, index, isListed } = line
    const isFirstTask = shapeOfLine(run[at - 1]?.text ?? '') === 'month'
    // A line that she adds to a list that was there before, or after a supplied marker, may have any shape.
    const isComparable = !isOld && !isFirstTask && (!isListed || hasSignature || end < run.length)
    const isClosing =
      isUndecided(line) &&
      (isFirstTask
        ? remarkSign(text) === 'negation' && isMonth(lookOf(run[at + 1]?.text ?? ''))
        : isAboutAllMoney(text) ||
          isAside({
            text,
            entries: isComparable ? entries.slice(-MAX_RUN) : [],
            isBelowRemark: found.at(-1) === index - 1,
            isAtEnd: at > lastEntry && at >= end - MAX_CLOSING_LINES,
            isLast: at === end - 1,
          }))
    if (isClosing) found.push(index)
    else if (shapeOfLine(text) !== 'month') entries.push(lookOf(text))
  }
  return found
}

/** The indexes of the signature, and of the totals and remarks among or after the entries of a list or a schedule. */
export function closingLines(
  lines: readonly SourceLine[],
  isHeading: (index: number) => boolean,
): Set<number> {
  const signature = signatureStart(lines)
  const runs: NumberedLine[][] = [[]]
  for (const [index, line] of lines.slice(0, signature).entries()) {
    const run = runs.at(-1) ?? []
    if (isHeading(index)) runs.push([])
    else if (!line.text.endsWith(UNFINISHED) && (run.length > 0 || opensRun(lookOf(line.text))))
      run.push({ ...line, index })
  }
  const remarks = runs.flatMap((run) => remarksIn(run, run === runs.at(-1) && signature < lines.length))
  return new Set([...remarks, ...[...lines.keys()].slice(signature)])
}
