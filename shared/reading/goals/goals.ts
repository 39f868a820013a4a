import type { ColumnRole } from '../../plan/block.ts'
import { cellInColumn } from '../items/tables.ts'
import type { Deadline } from '../../plan/plan.ts'
import { type Span, trimSpan, clausesOf, maskQuoted } from '../phrases/clauses.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { monthPhrases } from '../phrases/dates.ts'
import {
  BRACKETED,
  BY_WHEN,
  deadlineOf,
  laterEnglish,
  leadingDeadlines,
  isDeadlineOnly,
} from '../phrases/deadlines.ts'
import { type Figure, figuresIn } from '../phrases/figures.ts'
import { englishFigures, isEnglishAll, isEnglishZero } from './englishGoals.ts'
import { recapLength } from '../items/tense.ts'
import { peopleIn } from '../phrases/people.ts'
import { FOR, isAll, PURPOSE, zerosIn } from './goalWords.ts'
import { describes, isSoFar, lookingBack, OF_IT, type Told, toldIn } from './tense.ts'
import { undertaken } from './targetFigures.ts'
import { isBudget, isSpent } from './money.ts'
import { metricOf, withoutStart } from './metric.ts'

/** A goal read in a text; offsets are UTF-16 units of that text. */
export type GoalReading = Span &
  Pick<Figure, 'comparator' | 'valueMax' | 'unit' | 'doubt'> & {
    metric: string
    value: number | null
    deadline: Deadline | null
    owners: string[]
  }

/** A list's own words before what it says: 一是, 二要, 首先, 实现“三个全覆盖”：. */
const LEAD_IN =
  /^(?:[•·●■◆▪○※☆★*–—-]\s*|\d{1,2}\s?[、．.,]\s*(?!\d)|[（(][一二三四五六七八九十\d]{1,3}[)）]\s*|[一二三四五六七八九十]{1,2}(?:是|要)要?|首先|其次|同时|此外|另外|(?:确保|力争|努力|全面)*(?:实现|做到|达到)[“"「『]＊+[”"」』]\s?[:：])/u

/** 共26台, behind what is done. */
const SUM = /^(?:共计?|总共|约)(?=[\d一二两三四五六七八九十])/u
const UNDERTAKES = /装|换|建|修|配|添|买|种|发|录|印/u

/** What a clause says hangs on so many characters around it, and so many clauses behind: a sentence may have no end. */
const NEAR = 300
const MAX_BEHIND = 12

/** Clauses of a sentence; what stands in brackets with a figure is a clause of its own. */
function piecesOf(sentence: string): Span[] {
  if (!/[（()）]/u.test(sentence)) return clausesOf(sentence, 'comma')
  return clausesOf(
    sentence.replace(
      /[（(](?![一二三四五六七八九十\d]{1,3}[)）])(?=[^（）()]{0,60}[\d一二三四五六七八九十])/gu,
      '，',
    ),
    'comma',
  ).map((span) => {
    const close =
      /[）)]$/u.test(sentence.slice(span.start, span.end)) &&
      !/[（(]/u.test(sentence.slice(span.start, span.end))
    return trimSpan(sentence, { start: span.start, end: close ? span.end - 1 : span.end })
  })
}

/** 优秀干部8名, 图书二百册左右, 20场篮球赛, behind a goal: as many more. */
const AS_MANY = '(?:\\d{1,5}|[二两三四五六七八九十百千]{1,4})[名个家册本幅篇项件人户位支对种册台套间条场次期]'
const COUNTED = new RegExp(
  `^(?:[\\p{Script=Han}＊“”、]{2,16}${AS_MANY}(?:以上|左右)?|${AS_MANY}\\p{Script=Han}{2,10})$`,
  'u',
)
/** 比赛规则：每组三人…: how a game is played; 发布时间：… 有20位读者: what a web page says of itself. */
const RULES =
  /^(?:发[布表]|更新|来源|作者|浏览|点击|阅读)[^，。]{0,6}[:：]|^(?:[（(]?\d{1,2}[)）、.．]\s*)?(?:比赛|竞赛|参赛|活动)?(?:规则|规程)[:：]/u
/** 换人最多十次, 考评实行百分制，安全30分: a sentence that says how a game is played or judged. */
const RULE =
  /^.{0,60}(?:(?<!更)换人|犯规|罚球|发球|投篮|掷球|百分制|计分|记分|(?<!测评|调查)得分|每(?:[个支]?参赛)?队|暂停时间|胜出)/u

/** 入会率、建档率“两个100%”: no name, but how much of what stands before it. */
const SHARES = /(?<=[率度面])[“"「『]([一二两三四五六七八九\d]个(?:100%|百分之?百))[”"」』]/gu

/** What the text around a sentence says of it: it stands where goals are set, looks back, or is of a budget. */
type Around = { isGoals: boolean; isBack: boolean; inBudget: boolean }

/** All quantified or plainly verifiable goals of a text; `isGoals` says that it stands where goals are set, `inBudget` that it does where money is shared out. */
export function goalsIn(text: string, isGoals = false, inBudget = false): GoalReading[] {
  if (RULES.test(toSimplified(text.slice(0, 80)))) return []
  const names = maskQuoted(toSimplified(text).replace(SHARES, ' $1 '))
  const told = recapLength(names)
  const sentences = clausesOf(names, 'sentence').filter(({ start }) => start >= told)
  const leading = leadingDeadlines(names, sentences)
  const back = lookingBack(names, sentences)
  let until: Deadline | null = null
  const found = sentences.toReversed().map((sentence) => {
    const words = names.slice(sentence.start, sentence.end)
    if (RULE.test(words)) return []
    if (BRACKETED.test(words) && BY_WHEN.test(words)) until = deadlineOf(words)
    const goals = goalsOfSentence(text, names, sentence, {
      isGoals,
      isBack: back.has(sentence),
      inBudget: inBudget || isBudget(words),
    })
    const by = leading.get(sentence) ?? until
    return by === null ? goals : goals.map((goal) => ({ ...goal, deadline: goal.deadline ?? by }))
  })
  return found.toReversed().flat()
}

function goalsOfSentence(
  text: string,
  names: string,
  sentence: Span,
  { isGoals, isBack, inBudget }: Around,
): GoalReading[] {
  const words = names.slice(sentence.start, sentence.end)
  const isEnglish = !/\p{Script=Han}/u.test(words)
  const pieces = piecesOf(words)
  const times = monthPhrases(words).filter(({ end }) => !/^[^，,。；;]{0,3}前/u.test(words.slice(end)))
  const found: GoalReading[] = []
  let people: string[] | null = null
  let mood = isGoals
  let since = 0
  let told: Told = isBack ? 'review' : !isGoals && describes(words) ? 'state' : null
  for (const [index, piece] of pieces.entries()) {
    const lead = LEAD_IN.exec(words.slice(piece.start, piece.end))?.[0].length ?? 0
    const from = piece.start + lead
    const clause = words.slice(from, piece.end)
    const start = sentence.start + from
    const end = sentence.start + piece.end
    const metric = text.slice(start, end)
    const behind = words.slice(piece.end, piece.end + NEAR)
    const deadline = (): Deadline | null => {
      const own = deadlineOf(clause) ?? deadlineOf(words.slice(Math.max(since, from - NEAR), from))
      if (own !== null) return own
      if (isEnglish) return laterEnglish(behind)
      const after = pieces
        .slice(index + 1, index + 1 + MAX_BEHIND)
        .map((next) => words.slice(next.start, next.end))
      const until = after.findIndex((next) => figuresIn(next).some(({ unit }) => unit !== '天'))
      // 新建球场2个，翻修3个，5月底前全部完工: all of them.
      const isNear = (next: string, at: number): boolean => until < 0 || at < until || next.includes('全部')
      return deadlineOf(
        after
          .filter((next, at) =>
            FOR.test(clause) ? BY_WHEN.test(next) : isNear(next, at) && isDeadlineOnly(next),
          )
          .join('，'),
      )
    }
    const add = (part: Omit<GoalReading, 'start' | 'end' | 'deadline' | 'owners'>): void => {
      const owners = (people ??= peopleIn(text.slice(sentence.start, sentence.end)).owners)
      found.push({ start, end, deadline: deadline(), owners, ...part })
    }
    const wordsOf = (span: Span | undefined): string => words.slice(span?.start ?? 0, span?.end ?? 0)
    const continues = found.at(-1)?.end === sentence.start + (pieces[index - 1]?.end ?? -1)
    // 给宿舍装好热水器，共26台
    const isSum = told === null && SUM.test(clause) && UNDERTAKES.test(wordsOf(pieces[index - 1]))
    // 力争发表论文5篇，有2人获奖: what is to be so, not how it is.
    const isOfIt =
      OF_IT.test(clause) ||
      ((mood || continues) && /^有(?=[\d一二两三四五六七八九十])/u.test(clause)) ||
      isSum
    told = toldIn(clause.slice(0, NEAR), told, isOfIt)
    // 浴室已于去年11月翻新，今年再加装淋浴头6个: that time is over.
    if (told === 'past') since = piece.end
    if (told !== null || clause.length > (isEnglish ? 200 : 90)) {
      mood = isGoals
      continue
    }
    const isDated = times.some((phrase) => phrase.start < piece.end)
    // 发展会员80名，其中农民工占60%: a part of what is undertaken is undertaken too.
    if (isSum || (continues && (isOfIt || COUNTED.test(clause)))) mood = true
    const goals: Figure[] = isEnglish
      ? englishFigures(clause, isGoals)
      : undertaken(clause, behind, mood, isDated)
    for (const figure of goals) {
      if (inBudget && isSpent(figure, clause)) continue
      if (!mood && isSoFar(figure, clause) && deadline() === null) continue
      const { comparator, value, valueMax, unitAt, doubt } = figure
      const unit =
        unitAt < 0 || figure.unit === null ? figure.unit : metric.slice(unitAt, unitAt + figure.unit.length)
      add({ metric: metricOf(metric, figure), comparator, value, valueMax, unit, doubt })
    }
    mood = isGoals || /力争|争取|确保|確保/u.test(clause) || (mood && goals.length > 0)
    if (goals.length > 0 || PURPOSE.test(clause)) continue
    // 新建5家，6月底前全部完成: by when of the figure, no goal of its own.
    const last = pieces[index - 1]
    if (
      continues &&
      last !== undefined &&
      isDeadlineOnly(clause) &&
      deadlineOf(words.slice(last.start, last.end)) === null
    )
      continue
    const zeros = isEnglishZero(clause) ? 1 : zerosIn(clause)
    for (let zero = 0; zero < zeros; zero++)
      add({
        metric: withoutStart(metric),
        comparator: 'zero',
        value: 0,
        valueMax: null,
        unit: null,
        doubt: null,
      })
    if (zeros > 0) continue
    if (isAll(clause) || (isEnglish && isEnglishAll(clause)))
      add({
        metric: withoutStart(metric),
        comparator: 'all',
        value: null,
        valueMax: null,
        unit: null,
        doubt: null,
      })
  }
  return found
}

/** Whether a line of a source is essentially goals: short, in a goals section. */
export const isGoalLine = (words: string, inGoals: boolean): boolean =>
  inGoals && words.length <= 90 && goalsIn(words, true).length > 0

/** The goals of a schedule's row: what its column for them says (工作项目 | 目标要求 | 完成时限), due when the row is. */
function goalsOfRow(row: string, columns: readonly ColumnRole[]): GoalReading[] {
  const cell = cellInColumn(row, columns, 'goal')
  if (cell === null) return []
  const at = row.indexOf(cell)
  const deadline = deadlineOf(cellInColumn(row, columns, 'month') ?? '')
  return goalsIn(cell, true).map((goal) => ({
    ...goal,
    start: goal.start + at,
    end: goal.end + at,
    deadline: goal.deadline ?? deadline,
  }))
}

/** A count in a monthly item describes the task, but a percentage is a target, due when the item is. */
export function goalsOfItem(text: string, columns: readonly ColumnRole[], due: Deadline): GoalReading[] {
  if (columns.length > 0 || !/[%％]|百分之/u.test(text)) return goalsOfRow(text, columns)
  return goalsIn(text)
    .filter(({ unit }) => unit === '%')
    .map((goal) => ({ ...goal, deadline: goal.deadline ?? (due.month === null ? null : due) }))
}
