import type { Goal, Plan } from '../../plan/plan.ts'
import type { TrackedGoal } from '../baseline.ts'
import type { Line } from './lines.ts'

const RATE_UNIT = /[%％﹪‰]|百分|^分$|percent/iu
/** Figures that describe a state, so that two reports of them cannot be added. */
const LEVEL =
  /率(?!先)|[人平户戶月日]均|每(?:人|位|名|月|[周週]|季|天)|面[积積]|(?:藏[书書]|在[册冊]|保有|[余餘][额額]).{0,4}(?:[达達]|不[少低][于於])|(?:增加?|提高|提升|[扩擴]大|[发發]展|降低?|[减減]少)[到至]|保持|\b(?:rate|average|per|each)\b/iu
const DECREASE = /(?:降低?|[减減]少?|[缩縮]短)[到至]|\b(?:reduce|cut|lower)\b.*\bto\b/iu

export function measureOf({ comparator, value, unit, quote }: Goal): TrackedGoal['measure'] {
  if (comparator === 'zero') return 'sum'
  if (value === null) return 'rating'
  return RATE_UNIT.test(unit ?? '') || LEVEL.test(quote) ? 'latest' : 'sum'
}

const LEADING_NUMBER = /^(?:[（(]?[\d一二三四五六七八九十]{1,2}[、.．）)](?!\d)|[一二三四五六七八九十]是)/u

/** A paragraph's first sentence states its aims, separated by semicolons. The rest explains them. */
function aimsIn(text: string): string[] {
  const [sentence = ''] = text.replace(LEADING_NUMBER, '').split(/。|\.(?: |$)/u)
  return sentence
    .split(/[;；]/u)
    .map((aim) => aim.trim().replace(LEADING_NUMBER, ''))
    .filter(Boolean)
}

/** The typed goals, and the other paragraphs of a goals section as goals without a figure. */
export function goalsOf({ goals, monthly }: Plan, lines: readonly Line[]): Goal[] {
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
