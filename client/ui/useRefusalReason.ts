import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { PlanEventBody } from '#shared/record/events.ts'
import { exceededLimit } from '#shared/wire/exceededLimit.ts'
import { describeLimit, limitWords } from '../i18n/limits.ts'
import { useMessages } from '../i18n/messages.ts'
import { refusals } from '../i18n/refusals.ts'
import { shareWords } from '../i18n/shares.ts'

/** Says why a queued event was refused. The outbox keeps only the code, so the limit is found again from the event. */
export function useRefusalReason(): (code: RefusalCode, body: PlanEventBody) => string {
  const sentences = { ...useMessages(refusals), ...useMessages(shareWords) }
  const words = useMessages(limitWords)
  return (code, body) => {
    const isAboutContent = code === 'malformed' || code === 'too-large'
    const limit = isAboutContent ? exceededLimit(PlanEventBody.safeParse(body).error?.issues) : undefined
    return limit === undefined ? sentences[code] : describeLimit(limit, words)
  }
}
