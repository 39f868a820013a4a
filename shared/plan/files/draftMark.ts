import type { Plan } from '../plan.ts'

/** Follows the title in the files of a plan that has not been adopted. */
export const DRAFT_MARKS: Record<Plan['lang'], string> = {
  'zh-Hans': '（草案）',
  'zh-Hant': '（草案）',
  en: ' (draft)',
}

/** With the space or line break before it. */
export const DRAFT_MARK = /\s{0,2}[（(](?:草案|draft)[）)]/iu
export const ENDS_IN_DRAFT_MARK = new RegExp(`${DRAFT_MARK.source}\\s*$`, 'iu')
