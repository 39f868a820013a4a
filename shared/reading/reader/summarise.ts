import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { questionsOf } from './questions.ts'

/** The counts that an import reports: 识别到 6 节、9 个目标、34 项月度工作，5 处待确认. */
export type Summary = { sections: number; goals: number; monthly: number; doubts: number }

/** `doubts` counts the reader's questions, for the command line. */
export const summarise = (plan: Plan, blocks: readonly Block[], front?: Front): Summary => ({
  sections: plan.sections.length,
  goals: plan.goals.length,
  monthly: plan.monthly.length,
  doubts: questionsOf({ plan, blocks, front }).length,
})
