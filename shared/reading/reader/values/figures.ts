import { CHINESE, NUMBER, times, numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Comparator } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'

/** A quantity in a clause: 二十家, 百分之百, 一至两名, 3万元左右. Offsets are UTF-16 units of the clause. */
export type Figure = Span & {
  comparator: Comparator
  value: number
  valueMax: number | null
  /** The classifier; null if the number directly precedes its noun. */
  unit: string | null
  /** The classifier's offset, for quoting it in its original script (冊); -1 for none or %. */
  unitAt: number
  /** The number as written, without classifier. */
  written: string
  doubt: { reason: string; readings: string[] } | null
}

/** These come before the classifiers, so that 人次 is not read as 人. */
const COMPOUND_UNITS = words`
  个百分点 平方米 平方公里 立方米 公里 千米 人次 人份 场次 台次 户次 篇次 件次 课时 学时 节课 分钟 分鐘 小时 万字
  分贝 公斤 学分 梯次 批次 期次 车次 桌次 家次 小時`
/** Units only after Arabic digits: 进一步 and 一片 are idioms. */
const DIGIT_UNITS = words`(?<=[\d万])[度步](?!假) (?<=\d)(?:片(?!区)|[樘榀丛朵粒斤眼])`
const CLASSIFIER = pattern`[
  %％﹪‰㎡家种个個名位次届期册冊项項条條场場篇人件份户戶套间間所支台臺座处處本部类類堂幅副首对對棟栋米吨噸亩畝
  例起宗笔筆只隻张張封组組道盏把棵株班团團队隊门門版卷则則题題遍轮輪趟节節批天元字分块塊面枚辆輛架盆袋桶箱顶桌
  餐讲顿幢瓶盒床集页頁席艘桩束款枝层層根颗顆罐扇匹捆]`
/** Classifiers that also start common words: 具体, 包干. */
const AMBIGUOUS_UNITS = words`口(?!人|之家|[号號]) 具(?![备備体體]) 包(?![干乾保联聯制促到])`
const UNIT = [COMPOUND_UNITS, DIGIT_UNITS, CLASSIFIER, AMBIGUOUS_UNITS]
const RANGE = /[-—–~～－]{1,2}|至|到/u
/** Two adjacent numerals are a range: 五六个, 两三次, 三四十名. */
const ADJACENT_NUMERALS = /^([一二两兩三四五六七八])([二三四五六七八九])([十百]?)$/u
/** 百分之八十至九十, 百分百. */
const PERCENTAGE = pattern`百分(?:之|(?=百))(${NUMBER})(?:${RANGE}(?:百分之)?(${NUMBER}))?`
/** 八成五以上. */
const TENTHS =
  /([一二三四五六七八九1-9])成([一二三四五六七八九五半])?(?=以上|以下|以内|左右|的|[，,。；;、）)]|$)/u
/** 二十家, 3次至5次, 10余万元. */
const QUANTITY = pattern`
  (${NUMBER})\s?(?:${UNIT}?${RANGE}(${NUMBER}))?\s?
  ([多余餘來来])?([万萬千](?=元|册|冊|人|字|件|份|度|步))?\s?(${UNIT})`
const FIGURE = withFlags('g', PERCENTAGE, TENTHS, QUANTITY)
/** Follows a figure. The groups are: at least, at most, about. */
export const BOUND_SUFFIX = /^\s?(?:(?:[（(]含[)）])?(以上|及以上)|(以内|以下|之内|之內)|(左右|上下))/u
const AT_LEAST =
  /(?:[≥≧⩾＞>]|至少|最少|不(?:得|能|应)?[少小低]于|不下于?|超过|超過|(?<!不)突破|高于|多于|大于|[^远遠]超|(?<!优)胜过|逾)[^，,。；;\d]{0,6}$/u
const AT_MOST =
  /(?:[≤≦⩽＜<]|不超過|不(?:得|能|应)?(?:超过|[多高大]于|突破)|最多|至多|少于|小于|低于|控制在|压缩到|降到|降至)[^，,。；;\d]{0,6}$/u
const NOT_LESS = /不(?:得|能|应)?[低少小]于[^，,。；;\d]{0,6}$/u
/** Not 签约15对. */
const ABOUT = /(?:(?<![签续解履节])约|大约|约为|近|将近|接近)$/u

/** The comparator given by the text before a figure and by its BOUND_SUFFIX. */
export const comparatorOf = (
  before: string,
  after: RegExpExecArray | null,
  isMore: boolean,
  isRange: boolean,
): Comparator => {
  if (after?.[2] !== undefined || (AT_MOST.test(before) && !NOT_LESS.test(before))) return '<='
  if (isRange) return 'range'
  if (after?.[1] !== undefined || AT_LEAST.test(before)) return '>='
  return after?.[3] !== undefined || isMore || ABOUT.test(before) ? 'about' : '='
}

/** The comparator of the figure at `span`, and where it ends with its BOUND_SUFFIX. */
export function boundAt(
  clause: string,
  { start, end }: Span,
  isMore = false,
  isRange = false,
): Pick<Figure, 'end' | 'comparator'> {
  const after = BOUND_SUFFIX.exec(clause.slice(end, end + 5))
  const comparator = comparatorOf(clause.slice(Math.max(0, start - 40), start), after, isMore, isRange)
  return { end: end + (after?.[0].length ?? 0), comparator }
}

/** An exact number without a unit. */
export function plainFigure({ start, end }: Span, value: number, written: string): Figure {
  return { start, end, comparator: '=', value, valueMax: null, unit: null, unitAt: -1, written, doubt: null }
}

/** Two round numbers run together are a range that lost its dash in copying: 600010000 may be 6000-10000. */
export function gluedDoubt(written: string): Figure['doubt'] {
  const halves = /^([1-9]\d?0{2,})([1-9]\d*0{2,})$/u.exec(written)
  if (halves !== null) return { reason: 'glued', readings: [written, `${halves[1]}-${halves[2]}`] }
  const isUnround = /^\d{5,}$/u.test(written) && !written.endsWith('00')
  return isUnround ? { reason: 'glued', readings: [written] } : null
}

/** Plans rarely count these in thousands, unlike people, copies and money. */
const SMALL_COUNT_UNIT = /^[条條项項件个個家篇期场場次]$/u
const YEAR = /^(?:19|20)\d\d$/u
/** The largest ratio of a range's ends at which four digits are suspected to be one. */
const MAX_RANGE_RATIO = 3

/**
 * Four digits that may have lost a separator: 1520项 may be 15-20, and 3510条 the list number 3 before 5-10.
 * The number may also be right as written, so no split is proposed.
 */
function joinedDoubt(written: string, unit: string): Figure['doubt'] {
  if (!/^\d{4}$/u.test(written) || YEAR.test(written) || (unit !== '' && !SMALL_COUNT_UNIT.test(unit)))
    return null
  const splits = [/^([1-9]\d)([1-9][05])$/u, /^([1-9])([1-9])([1-9][05])$/u]
  const readings = splits.flatMap((split) => {
    const parts = split.exec(written)?.slice(1).map(Number) ?? []
    const ascends = parts.every((part, at) => {
      const next = parts[at + 1]
      return next === undefined || (part < next && next <= MAX_RANGE_RATIO * part)
    })
    return parts.length > 0 && ascends ? [parts.slice(-2).join('-')] : []
  })
  return readings.length === 0 ? null : { reason: 'joined', readings: [written, ...readings] }
}

/** 八成五 is 85%. */
const valueInTenths = (tenths: string, hundredths: string | undefined): number =>
  (numeralValue(tenths) ?? 0) * 10 + (hundredths === '半' ? 5 : (numeralValue(hundredths ?? '') ?? 0))

/** Applies a scale that is written apart from its number: 10余万. */
const scaled = (written: string, scale: string): number | null => {
  const value = numeralValue(written)
  const factor = numeralValue(`一${scale}`)
  return value === null || factor === null ? null : times(value, factor)
}

const normalizeUnit = (unit: string): string => (/^(?:[％﹪]|个百分点|個百分點)$/u.test(unit) ? '%' : unit)

/** A fast test: most clauses have no number. */
const HAS_DIGIT = pattern`[0-9０-９${CHINESE}]`

/** The scale at the end of a range applies to both ends in 2-3万, but not in 5000-1万. */
export function withScaleOf(value: number, highest: string): number {
  const scale = /[万萬亿億]$|(?<=^[\d.]+)千$/u.exec(highest)?.[0]
  const end = scale === undefined ? null : numeralValue(highest.slice(0, -1))
  return scale === undefined || end === null || value >= end ? value : (scaled(String(value), scale) ?? value)
}

/** All quantities of a clause, in order. */
export function figuresIn(clause: string): Figure[] {
  if (!HAS_DIGIT.test(clause)) return []
  const found: Figure[] = []
  for (const match of clause.matchAll(FIGURE)) {
    const [
      whole,
      percent,
      percentMax,
      tenths,
      hundredths,
      number,
      numberMax,
      more,
      scale = '',
      classifier = '',
    ] = match
    const isPercent = percent !== undefined || tenths !== undefined || /[%％﹪]/u.test(whole)
    const written = percent ?? tenths ?? number ?? ''
    const adjacent = ADJACENT_NUMERALS.exec(written)
    const lowest =
      scale === ''
        ? numeralValue(adjacent === null ? written : `${adjacent[1]}${adjacent[3]}`)
        : scaled(written, scale)
    const highest =
      (adjacent === null ? undefined : `${adjacent[2]}${adjacent[3]}`) ?? percentMax ?? numberMax
    const from = lowest === null || highest === undefined ? lowest : withScaleOf(lowest, highest)
    const value = tenths === undefined ? from : valueInTenths(tenths, hundredths)
    const valueMax = highest === undefined ? null : numeralValue(highest)
    const start = match.index
    const end = start + match[0].length
    if (value === null || (highest !== undefined && valueMax === null)) continue
    found.push({
      start,
      ...boundAt(clause, { start, end }, more !== undefined, valueMax !== null),
      value,
      valueMax,
      unit: isPercent ? '%' : normalizeUnit(classifier),
      unitAt: isPercent || /^(?:个百分点|％|﹪)$/u.test(classifier) ? -1 : end - classifier.length,
      written,
      doubt: gluedDoubt(written) ?? (valueMax === null ? joinedDoubt(written, classifier) : null),
    })
  }
  return found
}

const LARGE_NUMBER = withFlags(
  'g',
  pattern`(?<![${CHINESE}\d多])([一二两兩三四五六七八九十\d.]+[百千]?[万萬]|\d{3,})(?=\p{Script=Han})`,
)
const REACHING_VERBS = words`达到 达 突破 超过 增至 增加到 筹款 筹资 募款 创收 创效 节支`
/** A level needs no noun: 人数达到100万以上, 筹款30万. */
const LEVEL = withFlags(
  'g',
  pattern`(?<=${REACHING_VERBS})\s?(${NUMBER})(?=以上|左右|$|[，,、；;。])`,
  pattern`(?<=[\p{Script=Han}])(${NUMBER})(?=以上(?:$|[，,、；;。]))`,
)
/** A smaller number without a unit could be anything. */
const MIN_LEVEL = 1_000
/** After a number, these are not counted nouns: 2026年, 12号楼. */
const NOT_A_NOUN = /^(?:[年月日号號元千百万萬亿億年级級届屆]|周[年岁歲]|以|左|余|多|字)/u

/** Large numbers without a unit, directly before their noun: 五万技术工人. Plain digits (3510合理化建议) are doubted. */
export function bareFigures(clause: string, taken: readonly Span[]): Figure[] {
  if (!HAS_DIGIT.test(clause)) return []
  const found: Figure[] = levelFigures(clause, taken)
  for (const match of clause.matchAll(LARGE_NUMBER)) {
    const [written] = match
    const start = match.index
    const end = start + written.length
    const value = numeralValue(written)
    if (
      value === null ||
      NOT_A_NOUN.test(clause.slice(end)) ||
      (YEAR.test(written) && (value % 100 > 0 || /[\d、,/]$/u.test(clause.slice(0, start)))) ||
      taken.some((span) => start < span.end && end > span.start)
    )
      continue
    const doubt = /^\d+$/u.test(written)
      ? (gluedDoubt(written) ?? joinedDoubt(written, '') ?? { reason: 'glued', readings: [written] })
      : null
    found.push({ ...plainFigure({ start, end }, value, written), doubt })
  }
  return found
}

function levelFigures(clause: string, taken: readonly Span[]): Figure[] {
  return [...clause.matchAll(LEVEL)].flatMap((match): Figure[] => {
    const written = match[1] ?? match[2] ?? ''
    const value = numeralValue(written)
    const end = match.index + match[0].length
    const span = { start: end - written.length, end }
    if (value === null || value < MIN_LEVEL || taken.some((one) => span.start < one.end && end > one.start))
      return []
    return [{ ...plainFigure(span, value, written), ...boundAt(clause, span), doubt: gluedDoubt(written) }]
  })
}
