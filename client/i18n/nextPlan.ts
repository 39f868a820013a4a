import { namesTerm } from '#shared/plan/calendar/halfYear.ts'
import type { Language } from './language.ts'
import { messages } from './messages.ts'

const words = messages({
  'zh-Hans': { year: '起草下一年度计划', term: '起草下一期计划' },
  en: { year: 'Draft next year’s plan', term: 'Draft the next plan' },
})

/** What drafting a plan's successor is called. That of a term or half-year is not a year away. */
export const nextPlanLabel = (title: string | null, language: Language): string =>
  words[language][namesTerm(title) ? 'term' : 'year']
