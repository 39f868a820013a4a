import type { PlanId } from '#shared/plan/ids.ts'
import type { Standing, StepName } from '#shared/record/standing.ts'
import { formatScreenDate, formatMonth, formatTime } from '../../i18n/dates.ts'
import { type Language, localeOf } from '../../i18n/language.ts'
import { nextPlanLabel } from '../../i18n/nextPlan.ts'
import { stageWords } from './messages.ts'

const DAY = { month: 'long', day: 'numeric' } as const

/** One line, such as 1月8日截止 · 已读17/24. */
export function statusLine({ status }: Standing, language: Language): string {
  const words = stageWords[language]
  switch (status.kind) {
    case 'outdated':
      return words.outdated(formatMonth(status.lastMonth, language))
    case 'consulting': {
      const { deadline, isOver, read, audience } = status
      const day =
        deadline && new Date(deadline).toLocaleDateString(localeOf(language), { ...DAY, timeZone: 'UTC' })
      const when = day === null ? words.status.consulting : words[isOver ? 'ended' : 'until'](day)
      if (status.hasAgreed) return `${when} · ${words.agreed}`
      return read === null ? when : `${when} · ${words.read(audience ? `${read}/${audience}` : `${read}`)}`
    }
    case 'voting': {
      const turnout = words.voted(`${status.voted}/${status.eligible}`)
      return status.closesAt === null
        ? turnout
        : `${turnout} · ${words.until(formatTime(status.closesAt, language))}`
    }
    case 'adopted':
      return status.date === null
        ? words.status.adopted
        : words.adoptedOn(formatScreenDate(status.date, language))
    case 'published':
      return words.publicUntil(new Date(status.closesAt - 1).toLocaleDateString(localeOf(language), DAY))
    default:
      return words.status[status.kind]
  }
}

/** The text of a step's button. */
export function stepLabel(
  step: StepName,
  { waiting, status }: Standing,
  title: string | null,
  language: Language,
): string {
  const words = stageWords[language]
  if (step === 'nextYear') return nextPlanLabel(title, language)
  if (step === 'record') return words.step.submit
  if (step === 'summary' && status.kind === 'closed') return words.openSummary
  if (step === 'answer' && waiting > 0) return words.answerCount(waiting)
  return step === 'objections' && waiting > 0 ? words.objectionCount(waiting) : words.step[step]
}

/** The address that opens a plan with a step started. */
export const stepAddress = (plan: PlanId, step: StepName): string => `/plan/${plan}?step=${step}`
