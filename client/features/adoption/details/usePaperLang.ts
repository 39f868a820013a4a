import { paperLang } from '#shared/plan/blocks/lang.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { usePlanLang } from '../../../ui/planLang.ts'
import { useMe } from '../../../ui/useMe.ts'

/** The language of the open plan's papers, which also decides the meetings that it is offered. */
export function usePaperLang(): Plan['lang'] {
  const language = useLanguage()
  return paperLang(usePlanLang() ?? language, useMe().committee.name)
}
