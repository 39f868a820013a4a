import type { Plan } from '#shared/plan/plan.ts'
import { importWords } from './messages.ts'
import { messagesNow } from '../../i18n/messages.ts'

/** For example: 识别到 6 节、9 个目标、34 项月度工作. What is left to confirm is counted in 检查 alone. */
export function importSummary({ plan: { sections, goals, monthly } }: { plan: Plan }): string {
  return messagesNow(importWords).summary(sections.length, goals.length, monthly.length)
}
