import type { Deadline } from '#shared/plan/plan.ts'
import { recapLength } from '../phrases/recap.ts'
import { pattern } from '../text/patterns.ts'
import { clausesOf, maskQuoted, type Span, trimSpan } from '../text/clauses.ts'
import { datesIn } from '../phrases/dates.ts'
import {
  BRACKETED,
  DEADLINE_WORD,
  deadlineOf,
  inheritedDeadlines,
  isDeadlineOnly,
  trailingEnglishDeadline,
} from '../phrases/deadlines.ts'
import { type Figure, figuresIn } from '../values/figures.ts'
import { peopleIn } from '../phrases/people.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isAll, zeroGoals } from './allOrNone.ts'
import { isBesideGoal, isEarlierYear, maskInnerBaselines } from './baselines.ts'
import { englishFigures, isEnglishAll, isEnglishZero } from './englishGoals.ts'
import { FOR_RECIPIENTS } from './goalWords.ts'
import { metricOf, stripLeadIn } from './metric.ts'
import { isBudget, isExpense } from './money.ts'
import { targetFigures } from './targetFigures.ts'
import { BREAKDOWN, isDescription, isProgressReport, reviewSentences, type Tense, tenseOf } from './tense.ts'

/**
 * Finds goals clause by clause. Clauses that report the past or the present are skipped (tense.ts). In the
 * others a figure is a goal if a rule in targets.ts accepts it and none in exclusions.ts rejects it.
 */

/** A goal read in a text; offsets are UTF-16 units of that text. */
export type GoalReading = Span &
  Pick<Figure, 'comparator' | 'valueMax' | 'unit' | 'doubt'> & {
    metric: string
    value: number | null
    deadline: Deadline | null
    owners: string[]
  }

const LIST_MARKERS = [
  /[•·●■◆▪○※☆★*–—-]\s*/u,
  /\d{1,2}\s?[、．.,]\s*(?!\d)/u,
  /[（(][一二三四五六七八九十\d]{1,3}[)）]\s*/u,
  /[一二三四五六七八九十]{1,2}(?:是|要)要?/u,
]
/** 实现“三个全覆盖”：, with the quoted name masked. */
const SLOGAN_LABEL = /(?:确保|力争|努力|全面)*(?:实现|做到|达)[“"「『]＊+[”"」』]\s?[:：]/u
/** Left out of a goal's quote. */
const LEAD_IN = pattern`^${[LIST_MARKERS, /首先|其次|同时|此外|另外/u, SLOGAN_LABEL]}`

/** A total after an action is that action's target: 给宿舍装好热水器，共26台. */
const TOTAL = /^(?:共计?|总共|约)(?=[\d一二两三四五六七八九十])/u
const ACTION = /装|换|建|修|配|添|买|种|发|录|印/u
/** A purpose is not a goal: 为了让所有职工都能参加. */
const PURPOSE = /^(?:为了|为使|以便|让(?![^，]{0,16}(?:每|人人))|使得)/u
const INTENT = /力争|争取|确保|確保/u

/** Limits on the context of a clause, which keep an endless sentence linear (RULES R7). */
const MAX_CONTEXT_LENGTH = 300
const MAX_CLAUSES_AHEAD = 12

/** The clauses of a sentence. Brackets that hold a figure count as a clause: 培训骨干（不少于30人）. */
function goalClausesOf(sentence: string): Span[] {
  if (!/[（()）]/u.test(sentence)) return clausesOf(sentence, 'comma')
  return clausesOf(
    sentence.replace(
      /[（(](?![一二三四五六七八九十\d]{1,3}[)）])(?=[^（）()]{0,60}[\d一二三四五六七八九十])/gu,
      '，',
    ),
    'comma',
  ).map((span) => {
    const hasStrayBracket =
      /[）)]$/u.test(sentence.slice(span.start, span.end)) &&
      !/[（(]/u.test(sentence.slice(span.start, span.end))
    return trimSpan(sentence, { start: span.start, end: hasStrayBracket ? span.end - 1 : span.end })
  })
}

const COUNT = /(?:\d{1,5}|[二两三四五六七八九十百千]{1,4})[名个家册本幅篇项件人户位支对种册台套间条场次期]/u
/** A noun and its count continue the goal before them: 优秀干部8名, 图书二百册左右, 20场篮球赛. */
const NOUN_WITH_COUNT = pattern`^(?:[\p{Script=Han}＊“”、]{2,16}${COUNT}(?:以上|左右)?|${COUNT}[\p{Script=Han}＊“”、]{2,20})$`
/** 发布时间：… 有20位读者. */
const PAGE_METADATA = /^(?:发[布表]|更新|来源|作者|浏览|点击|阅读)[^，。]{0,6}[:：]/u
/** 比赛规则：每组三人…. */
const RULES_LABEL = /^(?:[（(]?\d{1,2}[)）、.．]\s*)?(?:比赛|竞赛|参赛|活动)?(?:规则|规程)[:：]/u
/** A sentence on how a game is played or scored: 换人最多十次, 考评实行百分制，安全30分. */
const GAME_RULE =
  /^.{0,60}(?:(?<!更)换人|犯规|罚球|发球|投篮|掷球|百分制|计分|记分|(?<!测评|调查)得分|每(?:[个支]?参赛)?队|暂停时间|胜出)/u

/** In 入会率、建档率“两个100%” the quotation is a figure, so it must not be masked as a name. */
const QUOTED_RATES = /(?<=[率度面])[“"「『]([一二两三四五六七八九\d]个(?:100%|百分之?百))[”"」』]/gu

type SentenceContext = { inGoals: boolean; inReview: boolean; inBudget: boolean }

/** The quantified or verifiable goals of a text. `inGoals` and `inBudget` give the kind of its section. */
export function goalsIn(text: string, inGoals = false, inBudget = false): GoalReading[] {
  const head = toSimplified(text.slice(0, 80))
  if (PAGE_METADATA.test(head) || RULES_LABEL.test(head)) return []
  const masked = maskInnerBaselines(maskQuoted(toSimplified(text).replace(QUOTED_RATES, ' $1 ')))
  const reportEnd = recapLength(masked)
  const spans = clausesOf(masked, 'sentence').filter(({ start }) => start >= reportEnd)
  const inherited = inheritedDeadlines(masked, spans)
  const reviews = reviewSentences(masked, spans)
  // Read backwards, because a bracketed deadline (（12月底以前）) applies to the sentences before it.
  let bracketed: Deadline | null = null
  const found = spans.toReversed().map((span) => {
    const sentence = masked.slice(span.start, span.end)
    if (GAME_RULE.test(sentence)) return []
    if (BRACKETED.test(sentence) && DEADLINE_WORD.test(sentence)) bracketed = deadlineOf(sentence)
    const goals = goalsOfSentence(text, masked, span, {
      inGoals,
      inReview: reviews.has(span),
      inBudget: inBudget || isBudget(sentence),
    })
    const due = inherited.get(span) ?? bracketed
    return due === null ? goals : goals.map((goal) => ({ ...goal, deadline: goal.deadline ?? due }))
  })
  return found.toReversed().flat()
}

/** The deadline that the following clauses set for a clause: 新建5家，6月底前完成. */
function trailingDeadline(clause: string, following: readonly string[]): Deadline | null {
  const nextFigure = following.findIndex((next) => figuresIn(next).some(({ unit }) => unit !== '天'))
  // 全部 reaches back past other figures: 新建球场2个，翻修3个，5月底前全部完工.
  const applies = (next: string, at: number): boolean =>
    FOR_RECIPIENTS.test(clause)
      ? DEADLINE_WORD.test(next)
      : (nextFigure < 0 || at < nextFigure || next.includes('全部')) && isDeadlineOnly(next)
  return deadlineOf(following.filter(applies).join('，'))
}

function goalsOfSentence(
  text: string,
  masked: string,
  span: Span,
  { inGoals, inReview, inBudget }: SentenceContext,
): GoalReading[] {
  const sentence = masked.slice(span.start, span.end)
  const isEnglish = !/\p{Script=Han}/u.test(sentence)
  const clauses = goalClausesOf(sentence)
  const textOf = (part: Span | undefined): string => sentence.slice(part?.start ?? 0, part?.end ?? 0)
  // A month before 前 is a deadline, not the date of an event.
  const dates = datesIn(sentence).filter(({ end }) => !/^[^，,。；;]{0,3}前/u.test(sentence.slice(end)))
  const found: GoalReading[] = []
  let owners: string[] | null = null
  let intended = inGoals
  let pastEnd = 0
  let tense: Tense = inReview ? 'review' : !inGoals && isDescription(sentence) ? 'state' : null
  for (const [index, current] of clauses.entries()) {
    const previous = clauses[index - 1]
    const from = current.start + (LEAD_IN.exec(textOf(current))?.[0].length ?? 0)
    const clause = sentence.slice(from, current.end)
    const start = span.start + from
    const end = span.start + current.end
    const written = text.slice(start, end)
    const rest = sentence.slice(current.end, current.end + MAX_CONTEXT_LENGTH)
    const deadline = (): Deadline | null =>
      deadlineOf(clause) ??
      deadlineOf(sentence.slice(Math.max(pastEnd, from - MAX_CONTEXT_LENGTH), from)) ??
      (isEnglish
        ? trailingEnglishDeadline(rest)
        : trailingDeadline(clause, clauses.slice(index + 1, index + 1 + MAX_CLAUSES_AHEAD).map(textOf)))
    const add = (fields: Omit<GoalReading, keyof Span | 'deadline' | 'owners'>, words = written): void => {
      owners ??= peopleIn(text.slice(span.start, span.end)).owners
      const at = start + written.indexOf(words)
      found.push({ start: at, end: at + words.length, deadline: deadline(), owners, ...fields })
    }
    const followsGoal = found.at(-1)?.end === span.start + (previous?.end ?? -1)
    const isTotal = tense === null && TOTAL.test(clause) && ACTION.test(textOf(previous))
    // In 力争发表论文5篇，有2人获奖, 有 continues the goal and does not describe the present.
    const isBreakdown =
      BREAKDOWN.test(clause) ||
      ((intended || followsGoal) && /^有(?=[\d一二两三四五六七八九十])/u.test(clause)) ||
      isTotal
    if (isEarlierYear(clause, textOf(clauses[index + 1]))) {
      tense = null
      continue
    }
    tense = tenseOf(clause.slice(0, MAX_CONTEXT_LENGTH), tense, isBreakdown)
    // A past date is not a deadline: 浴室已于去年11月翻新，今年再加装淋浴头6个.
    if (tense === 'past') pastEnd = current.end
    if (tense !== null || clause.length > (isEnglish ? 200 : 90)) {
      intended = inGoals
      continue
    }
    const isDated = dates.some((phrase) => phrase.start < current.end)
    // The breakdown of a goal is a goal too: 发展会员80名，其中农民工占60%.
    if (isTotal || (followsGoal && (isBreakdown || NOUN_WITH_COUNT.test(clause)))) intended = true
    const figures: Figure[] = isEnglish
      ? englishFigures(clause, inGoals)
      : targetFigures(clause, rest, intended, isDated)
    const last = isBreakdown ? undefined : found.at(-1)
    const isInBrackets = /[（(]/u.test(sentence[current.start - 1] ?? '')
    for (const figure of figures) {
      if (last && isBesideGoal(figure, clause, isInBrackets, toSimplified(last.unit ?? ''))) continue
      if (inBudget && isExpense(figure, clause)) continue
      if (!intended && isProgressReport(figure, clause) && deadline() === null) continue
      const { comparator, value, valueMax, unitAt, doubt } = figure
      const unit =
        unitAt < 0 || figure.unit === null ? figure.unit : written.slice(unitAt, unitAt + figure.unit.length)
      add({ metric: metricOf(written, figure), comparator, value, valueMax, unit, doubt })
    }
    intended = inGoals || INTENT.test(clause) || (intended && figures.length > 0)
    if (figures.length > 0 || PURPOSE.test(clause)) continue
    // In 新建5家，6月底前全部完成 the second clause is only the deadline of the first.
    if (
      followsGoal &&
      previous !== undefined &&
      isDeadlineOnly(clause) &&
      deadlineOf(textOf(previous)) === null
    )
      continue
    const zeros = isEnglishZero(clause) ? [{ start: 0, end: clause.length }] : zeroGoals(clause)
    const addUnquantified = (comparator: 'zero' | 'all', value: 0 | null, words = written): void =>
      add({ metric: stripLeadIn(words), comparator, value, valueMax: null, unit: null, doubt: null }, words)
    for (const zero of zeros)
      addUnquantified('zero', 0, zeros.length > 1 ? written.slice(zero.start, zero.end) : written)
    if (zeros.length === 0 && (isAll(clause) || (isEnglish && isEnglishAll(clause, inGoals))))
      addUnquantified('all', null)
  }
  return found
}

/** Whether an imported line becomes a goal block: it is short, in a goals section, and has a goal. */
export const isGoalLine = (line: string, inGoals: boolean): boolean =>
  inGoals && line.length <= 90 && goalsIn(line, true).length > 0

/** A count in a monthly item describes the task, but a percentage is a target, due when the item is. */
export function goalsOfItem(text: string, due: Deadline): GoalReading[] {
  if (!/[%％]|百分之/u.test(text)) return []
  return goalsIn(text)
    .filter(({ unit }) => unit === '%')
    .map((goal) => ({ ...goal, deadline: goal.deadline ?? (due.month === null ? null : due) }))
}

const RESOLVE =
  /(?<![主重需必])要|将|须|确保|保证|力争|争取|实现|做到|达到|\b(?:will|shall|must|to|aims?|goals?|targets?|ensure|make sure)\b/iu

/** A statement about everyone, in a sentence with no resolve and no deadline: 安全生产，人人有责. */
export function isSlogan(
  text: string,
  { comparator, value, unit, metric, deadline, start }: GoalReading,
): boolean {
  // A named rate is something that the committee measures: 合同签订率100%.
  const isAboutAll = comparator === 'all' || (value === 100 && unit === '%' && !/率|\brate\b/iu.test(metric))
  if (deadline !== null || !isAboutAll) return false
  const sentence = clausesOf(text, 'sentence').find(({ end }) => end > start)
  return !RESOLVE.test(toSimplified(text.slice(sentence?.start, sentence?.end)))
}
