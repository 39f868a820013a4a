import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { pattern, toSimplified, words } from '#shared/reading/reader/text.ts'
import type { TrackedGoal } from '#shared/record/progress/baseline.ts'
import type { BaselineLine } from './lines.ts'

const RATE_UNIT = /[%％﹪‰]|百分|^分$|percent/iu
/** Figures that describe a state, so that two reports of them cannot be added. */
const LEVEL =
  /率(?!先)|[人平户戶月日]均|每(?:人|位|名|月|[周週]|季|天)|面[积積]|(?:藏[书書]|在[册冊]|保有|[余餘][额額]).{0,4}(?:[达達]|不[少低][于於])|(?:增加?|提高|提升|[扩擴]大|[发發]展|降低?|[减減]少)[到至]|保持|\b(?:rate|average|per|each)\b/iu
const DECREASE = /(?:降低?|[减減]少?|[缩縮]短)[到至]|\b(?:reduce|cut|lower)\b.*\bto\b/iu

export function goalMeasureOf({ comparator, value, unit, quote, per }: Goal): TrackedGoal['measure'] {
  if (comparator === 'zero') return 'sum'
  if (value === null) return 'rating'
  // Two reports of 1 do not meet 每学期2次.
  if (per !== undefined && !/^(?:年度?|year|annum)$/iu.test(per)) return 'latest'
  return RATE_UNIT.test(unit ?? '') || LEVEL.test(quote) ? 'latest' : 'sum'
}

const UNITS = words`企业 单位 公司 分会 小组 班组 车间 科室 处室 部门 工区 社区 村 学校 院系 支部 基层工会 工会组织 家庭 职工 员工 教工 教师 会员 子女 委员`
/** 每个班组完成5项, 各分会至少开展两次, 规模以上的企业一年召开一次. */
const EACH_UNIT = pattern`(?:每一?[个家位名所]?|各级?|所有的?|全体|以上的?|已建会的?).{0,4}?${UNITS}(?![的间之])|${UNITS}(?:[都均]|全部|每[年月季]|一年)`
/** What each receives is a level, and 为各分会举办 has one doer. */
const RECEIVES = pattern`[为向给对](?:每|各|所有|全体)|[元率]`

/** Whether every one of several units must reach the target, so that their figures cannot be added up. */
export function isPerUnit({ quote, comparator, unit }: Goal): boolean {
  const text = toSimplified(quote)
  if (comparator === 'zero' || RATE_UNIT.test(unit ?? '')) return false
  return (
    (EACH_UNIT.test(text) && !RECEIVES.test(text)) ||
    /\b(?:each|every) (?:branch|unit|team|department|section|company|school|site|member)\b/iu.test(text)
  )
}

/** 三月举办一次讲座 is read as both. Its target is met by doing the item, which has the row. */
export const repeatsItem = (
  { comparator, value, unit, quote }: Goal,
  items: readonly MonthlyItem[] = [],
): boolean =>
  comparator === '=' &&
  value === 1 &&
  /^[次场場期届屆]$/u.test(unit ?? '') &&
  items.some(({ task }) => task.includes(quote) || quote.includes(task))

const LEADING_NUMBER = /^(?:[（(]?[\d一二三四五六七八九十]{1,2}[、.．）)](?!\d)|[一二三四五六七八九十]是)/u

/** A paragraph's first sentence states its aims, separated by semicolons. The rest explains them. */
function aimsIn(text: string): string[] {
  const [sentence = ''] = text.replace(LEADING_NUMBER, '').split(/。|\.(?: |$)/u)
  return sentence
    .split(/[;；]/u)
    .map((aim) => aim.trim().replace(LEADING_NUMBER, ''))
    .filter(Boolean)
}

/** The typed goals, then the other paragraphs of a goals section, which get a row once they are reported on. */
export function goalsOf({ goals, monthly }: Plan, lines: readonly BaselineLine[]): Goal[] {
  const typed = new Set([...goals, ...monthly].map(({ block }) => block))
  const worded = lines.flatMap(({ type, block, text, section }): Goal[] => {
    const isLeadIn = /^$|[:：]$|如下。?$/u.test(text)
    if (type !== 'paragraph' || section?.kind !== 'goals' || typed.has(block) || isLeadIn) return []
    const place = {
      block,

      start: section.start,
      source: 'prose' as const,
      doubt: null,
      fixed: [],
    }
    const target = { comparator: '=' as const, value: null, valueMax: null, unit: null }
    return aimsIn(text).map((quote) => ({
      ...place,
      ...target,
      quote,
      metric: quote,
      deadline: null,
      owners: [],
    }))
  })
  // 降到3% is met from below.
  const bounded = goals.map((goal): Goal =>
    goal.comparator === '=' && DECREASE.test(goal.quote) ? { ...goal, comparator: '<=' } : goal,
  )
  return [...bounded, ...worded]
}
