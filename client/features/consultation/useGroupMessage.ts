import { useState } from 'react'
import { withReach } from '#shared/documents/papers/officeLink.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { inert } from '#shared/record/reminders/text.ts'
import { REMINDER_WORDS } from '#shared/record/reminders/words.ts'
import { inviteApi } from '#shared/wire/routes/invites.ts'
import { call } from '../../api/call.ts'
import { formatScreenDate } from '../../i18n/dates.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'

/** A message for the group chat, with the consultation's link. It is null until the link has arrived. */
export function useGroupMessage(
  { journal, plan, doc }: PlanSession,
  kind: 'announcement' | 'remind',
): { message: string | null; error: unknown } {
  const { committee } = useMe()
  const words = useMessages(REMINDER_WORDS)
  const language = useLanguage()
  const { deadline } = useRecord(journal, 'consultation').state
  const [title] = useState(() => renderDocument(doc).title ?? '')
  const { data, error } = useServerData('link', () => call(inviteApi.consultation, { params: { plan } }))
  const sentence = words[kind](inert(title), deadline ? formatScreenDate(deadline.date, language) : '')
  if (!data) return { message: null, error }
  const message = `${words.from(inert(committee.name))}${sentence}\n${data.link}`
  return { message: withReach(message, data.link, language), error }
}
