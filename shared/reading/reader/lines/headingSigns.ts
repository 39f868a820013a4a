/** Weighs the evidence that a few words without a number are a heading, and no entry of the list above them. */
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { sectionKind } from '../front/sections.ts'
import { remarkSign } from '../items/remarks.ts'
import { soundsLikeWork } from '../items/workWords.ts'
import { timesIn } from '../phrases/times.ts'
import { namesOnlyMoney } from '../sums/stated.ts'
import { scoreOf, type Sign } from '../text/namedRule.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { isAllYear } from '../values/time.ts'
import { isOpenAnswer } from '../values/open.ts'
import { isMonth, isPlain, type Look } from './lineLook.ts'
import { namesSection } from './lineShapes.ts'

/** A line among its neighbours. */
type Place = Record<'line' | 'above' | 'below' | 'afterNext', Look> & {
  /** The last heading, and the lines since then. */
  heading: Look | undefined
  run: readonly Look[]
  isBetweenMonths: boolean
  isAboveFirstMonth: boolean
  /** The number of lines in the text, and of the plain ones that stand between lines of other shapes. */
  counts: { lines: number; lone: number }
}

/** Two Chinese characters count as a word. */
const sizeOf = ({ words }: Look): number =>
  /\p{sc=Han}/u.test(words) ? words.length / 2 : words.split(' ').length
const isNamed = ({ isBare, words }: Look): boolean => isBare && (namesSection(words) || namesOnlyMoney(words))
const isDated = (look: Look): boolean => isMonth(look) || timesIn(look.words).length > 0
const isCost = (look: Look): boolean =>
  (/\d{3}|\d[万萬kw]/u.test(look.words) || sumsInProse(look.words).length > 0) && !isDated(look)
const isUpperCase = ({ words }: Look): boolean => /^[A-Z][^a-z]{3,}$/u.test(words)

/** Each heading may have its own emoji. */
const styleOf = (look: Look): string =>
  [look.marker, look.ending, isUpperCase(look) ? 'A' : '']
    .join('')
    .replace(/\p{Extended_Pictographic}.*/u, '*')

/** What it costs, Our hopes, 要花的钱. */
const TOPIC = /^(?:wh(?:at|ere|o|y|en)|how|our|the)\b|\bwe\b|[哪啥]|[什怎][么麼]|的.{0,2}$/iu
/** Fixed costs, For the children, 日常工作. */
const GROUP =
  /^\w+ \w+[^s]s$|^\w+(?:s|ing)$|^(?:for|on|in|at|from|if|this|other|still|\w+ing) |(?:工作|事项|方面|类|任务)$/iu

/** Tidy the shed, unlike Before the season. */
const ORDER =
  /^(?!wh|how|[io]n |for |from |(?:before|after|around|about|through\w*|\w+ing) )\w+ (?:the|an?) \w+ \w/iu

/** The first capitals after the last month, unless they stand among that month's unmarked tasks. */
function endsScheduleInCapitals({ line, above, below, run, isBetweenMonths }: Place): boolean {
  if (!isUpperCase(line) || isBetweenMonths || !run.some(isMonth)) return false
  const isAmongTasks = !isMonth(above) && above.marker + below.marker === '' && below.shape !== 'sentence'
  return !isAmongTasks && ![...run, below].some((one) => one.shape !== 'month' && isUpperCase(one))
}

const SIGNS: readonly Sign<Place>[] = [
  [6, 'is the name of a section', ({ line }) => isNamed(line)],
  [3, 'has the word of a section', ({ line }) => sectionKind(line.words) !== 'measures'],
  [8, 'announces a topic', ({ line }) => TOPIC.test(line.words)],
  [4, 'names a group', ({ line }) => GROUP.test(line.words)],
  [4, 'names an open time', ({ line }) => isAllYear(line.words) || isOpenAnswer(line.words)],
  [-4, 'names work', ({ line }) => soundsLikeWork(line.words)],
  [
    -12,
    'is a clause or an exclamation',
    ({ line }) => /[!！]/u.test(line.ending) || /^(?!wh|how)\w.* (?:is|are) /iu.test(line.words),
  ],
  [
    -8,
    'has the grammar of a remark',
    ({ line }) => !TOPIC.test(line.words) && remarkSign(line.words) !== undefined,
  ],
  [-6, 'is an order', ({ line }) => ORDER.test(line.words)],
  [-6, 'lists details in brackets', ({ line }) => /[,，、]/u.test(line.note)],
  [
    -6,
    'dates the title',
    ({ line, heading, run }) => !heading && run.length === 0 && /\d/u.test(line.words) && !isNamed(line),
  ],
  [3, 'is short', ({ line }) => sizeOf(line) <= 3],
  [-3, 'is long', ({ line }) => sizeOf(line) > 5],
  [4, 'is in capitals', ({ line, below }) => isUpperCase(line) && !isUpperCase(below)],
  [12, 'ends a schedule with its capitals', endsScheduleInCapitals],
  [5, 'has a letter or an ornament', ({ line }) => /^[^-•*·]/u.test(line.marker)],
  [
    5,
    'is styled like the last heading',
    ({ line, heading }) => styleOf(line) !== '' && styleOf(line) === (heading && styleOf(heading)),
  ],
  [-5, 'is styled unlike it', ({ line, heading = line }) => styleOf(line) !== styleOf(heading)],
  [4, 'is above a list', ({ below }) => below.marker !== ''],
  [2, 'is above other plain words', ({ below }) => isPlain(below)],
  [6, 'is above costs', ({ below, afterNext }) => isCost(below) && isCost(afterNext)],
  [2, 'is above a date', ({ below }) => isDated(below)],
  [3, 'is above the first month', ({ isAboveFirstMonth }) => isAboveFirstMonth],
  [
    -6,
    'ends unmarked notes above that month',
    ({ line, run, isAboveFirstMonth }) =>
      isAboveFirstMonth &&
      !/month/iu.test(line.words) &&
      !isNamed(line) &&
      styleOf(line) === '' &&
      run.length > 0 &&
      run.every(({ marker, shape }) => marker === '' && shape !== 'sentence'),
  ],
  [3, 'is above a sentence', ({ below }) => below.shape === 'sentence'],
  [3, 'is above a much longer line', ({ line, below }) => sizeOf(below) >= 2 * sizeOf(line)],
  [-4, 'is above the name of a section', ({ below }) => isNamed(below)],
  [-4, 'is above a field', ({ below }) => isFieldLine(below.words)],
  [
    -4,
    'is above a signature',
    ({ below, afterNext }) => afterNext.words === '' && /^[A-Z]\S+(?: [A-Z]\S+)?$/u.test(below.words),
  ],
  [-3, 'is above the last line', ({ afterNext }) => afterNext.words === ''],
  [2, 'is below a much longer line', ({ line, above }) => sizeOf(above) >= 2 * sizeOf(line)],
  [2, 'is below a list', ({ above, run }) => above.marker !== '' && run.length > 0],
  [3, 'is one word below a longer line', ({ line, above }) => /^\w+$/u.test(line.words) && sizeOf(above) > 4],
  [4, 'is below a sentence', ({ above }) => above.shape === 'sentence'],
  [-4, 'is right below the title', ({ heading, run }) => run.length === 0 && heading === undefined],
  [-7, 'is right below a heading', ({ heading, run }) => run.length === 0 && heading !== undefined],
  [-4, 'is like the entries above', ({ run }) => run.some(isPlain)],
  [
    -5,
    'is among the unmarked tasks of a month',
    ({ above, below, run }) =>
      above.marker + below.marker === '' &&
      (below.shape !== 'sentence' || run.some(({ shape }) => shape === 'sentence')) &&
      run.findLast(isMonth)?.shape === 'month',
  ],
  [-8, 'is between two months', ({ isBetweenMonths }) => isBetweenMonths],
  [2, 'is one of several such lines', ({ counts }) => counts.lone > 2],
  [-4, 'is in a text of a few lines', ({ counts }) => counts.lines < 9],
]
const MIN_SCORE = 7

export const headsLines = (place: Place): boolean => scoreOf(SIGNS, place) >= MIN_SCORE
