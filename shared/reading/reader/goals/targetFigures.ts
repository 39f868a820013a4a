import { datesIn } from '../phrases/dates.ts'
import { bareFigures, boundAt, type Figure, figuresIn, plainFigure } from '../values/figures.ts'
import { repetitionIn } from '../phrases/recurrence.ts'
import { exclusionOf } from './exclusions.ts'
import { figureContextOf, type FigureContext } from './figureRule.ts'
import { COMMITMENT } from './goalWords.ts'
import { targetOf } from './targets.ts'

/**
 * Trades have their own classifiers (完成隧道掘进320环). A single character between a number and the end of
 * the clause is taken as one.
 */
const TRAILING = /(?<![\w.,:/-])(\d+(?:\.\d+)?)\s?(\p{Script=Han})(?:以上|以下|以内|左右)?$/u
/** Dates, ranks and names: 2026年, 3号, 评上4星, 去18中, 上涨20多. */
const NOT_A_UNIT =
  /[年月日号时点秒周岁级届元角折成星强甲路线楼层中校院厂区局镇乡村县市省后前上下内外里间多余来几比大化万亿千百十]/u
const YEAR = /^(?:19|20)\d\d$/u
/** Smaller numbers are slogans: 做到4有, 实现5化. */
const MIN_VALUE = 10

/** The figure with an unknown unit that ends a clause, if any. */
function trailingFigure(clause: string, known: readonly Figure[]): Figure[] {
  const match = TRAILING.exec(clause)
  if (match === null) return []
  const [, written = '', unit = ''] = match
  const start = match.index
  const before = clause.slice(0, start)
  if (
    Number(written) < MIN_VALUE ||
    YEAR.test(written) ||
    NOT_A_UNIT.test(unit) ||
    known.some(({ end }) => end > start) ||
    !COMMITMENT.test(before)
  )
    return []
  const unitAt = clause.indexOf(unit, start)
  const span = { start, end: unitAt + 1 }
  const { comparator } = boundAt(clause, span)
  return [{ ...plainFigure(span, Number(written), written), end: clause.length, comparator, unit, unitAt }]
}

/** Work that recurs this often is a monthly item, and its count is not a goal. */
const EVENT_UNIT = /^[次场場期届屆节節]$/u
/** As specific as a month: 每年初召开一次大会. */
const FIXED_TIME_OF_YEAR = /每年[初底末终]/u
const LACKING = /^[为给在][^，]{0,8}(?:没有?|缺[少乏]?|未|无)[^，]{1,12}的$/u
const PROVIDES = /配备|配置|安装|设置|设立|发放|添置|购置|更换|种植|各(?:配|建|设|装|聘|派)/u

/** A rate is a goal however often the work recurs: 津贴按月发放率100%. */
const isRate = ({ unit, start }: Figure, clause: string): boolean =>
  unit === '%' && /[率度面]\p{Script=Han}{0,4}$/u.test(clause.slice(0, start))

/** Counts who receives the next figure, which is the goal: 14个楼栋安装门禁30套, 为缺少教练的6支球队各聘1名教练. */
const countsRecipients = (figure: Figure, next: Figure | undefined, clause: string): boolean =>
  (figure.start === 0 || LACKING.test(clause.slice(0, figure.start))) &&
  next !== undefined &&
  next.start > figure.end &&
  PROVIDES.test(clause.slice(figure.end, next.start))

const isGoal = (context: FigureContext): boolean =>
  targetOf(context) !== null && exclusionOf(context) === null

/** The figures of a clause that are goals. `isDated` says that the sentence has named a month by then. */
export function targetFigures(clause: string, rest: string, intended: boolean, isDated: boolean): Figure[] {
  const known = figuresIn(clause)
  const figures = [...known, ...trailingFigure(clause, known)]
  const candidates = [...figures, ...bareFigures(clause, figures)]
  if (candidates.length === 0) return []
  const repetition = repetitionIn(clause)
  const every = repetition?.recurrence?.every
  const isFrequent = repetition !== null && every !== 'half-year'
  const months = datesIn(clause)
  const isInDate = ({ start, end }: Figure): boolean =>
    months.some((phrase) => start < phrase.end && end > phrase.start)
  // 4月举办棋赛2场 and 每学期举办一次讲座 are monthly items.
  const isScheduledEvent = ({ unit, value, valueMax }: Figure): boolean =>
    EVENT_UNIT.test(unit ?? '') &&
    (isDated ||
      FIXED_TIME_OF_YEAR.test(clause) ||
      (every === 'half-year' && value === 1 && valueMax === null))
  return candidates.filter(
    (figure) =>
      (!isFrequent || isRate(figure, clause)) &&
      !countsRecipients(figure, figures[1], clause) &&
      !isInDate(figure) &&
      !isScheduledEvent(figure) &&
      isGoal(figureContextOf(figure, clause, rest, intended)),
  )
}
