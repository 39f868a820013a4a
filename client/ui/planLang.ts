import { createContext, use } from 'react'
import type { Plan } from '#shared/plan/plan.ts'

/** The plan's language, which may differ from the UI's. Browsers pick Han glyphs and punctuation by `lang`. */
export const PlanLang = createContext<Plan['lang'] | undefined>(undefined)

export const usePlanLang = (): Plan['lang'] | undefined => use(PlanLang)
