import { pattern, words } from '../text/patterns.ts'

const BASED_ON = words`根据 结合 按照 围绕 为 现`
const DRAW_UP = words`制[定订] 拟[定订] 提出 安排`
const PLAN_NOUNS = words`计划 安排 打算 要点 方案 意见`
const SECOND_HALF_INTRODUCTIONS = [
  // 下半年重点做好以下工作：
  /[^。]{0,30}下半年[^。]{0,40}(?:以下|如下)[^。]{0,20}。?$/u,
  // 结合实际，制定下半年计划。
  pattern`${BASED_ON}[^。月]{0,50}${DRAW_UP}[^。]{0,12}下半年[^。]{0,12}${PLAN_NOUNS}[^。]{0,6}。?$`,
]
const FIRST_HALF_RECAP = pattern`^(?:今年|\d{4}年)?上半年.*。(?=${SECOND_HALF_INTRODUCTIONS})`

/** 上半年新建工会6家。下半年重点做好以下工作：: the length of the recap before a second-half plan; 0 for none. */
export const recapLength = (simplified: string): number => FIRST_HALF_RECAP.exec(simplified)?.[0].length ?? 0
