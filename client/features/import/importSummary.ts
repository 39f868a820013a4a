import type { Plan } from '#shared/plan/plan.ts'
import { importWords } from './messages.ts'
import { currentLanguage, type Language } from '../../i18n/language.ts'

/** For example: 识别到 6 节、9 个目标、34 项月度工作. What is left to confirm is counted in 检查 alone. */
export function importSummary(
  { plan: { sections, goals, monthly } }: { plan: Plan },
  language: Language = currentLanguage(),
): string {
  return importWords[language].summary(sections.length, goals.length, monthly.length)
}
