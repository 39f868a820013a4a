import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { summarise } from '#shared/reading/reader/gaps.ts'
import { importWords } from './messages.ts'
import { currentLanguage, type Language } from '../../i18n/language.ts'

/** For example: 识别到 6 节、9 个目标、34 项月度工作. What is left to confirm is counted in 检查 alone. */
export function importSummary(
  { plan, blocks, front }: { plan: Plan; blocks: readonly Block[]; front?: Front },
  language: Language = currentLanguage(),
): string {
  const { sections, goals, monthly } = summarise(plan, blocks, front)
  return importWords[language].summary(sections, goals, monthly)
}
