import { useState } from 'react'
import { acceptsObjections, type Publicity } from '#shared/record/publicity.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { publicityWords } from './messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useRecord } from '../../sync/record/useRecord.ts'

/** The period is judged at mount, so a form never vanishes mid-sentence. The server refuses a late objection. */
export function usePublicity(journal: Journal): Publicity & { isOpen: boolean; status: string } {
  const words = useMessages(publicityWords)
  const { state } = useRecord(journal, 'publicity')
  const [now] = useState(Date.now)
  const isOpen = acceptsObjections(state.page, now)
  const status = state.page
    ? words[isOpen ? 'open' : 'ended'](dayOf(state.page.closesAt - 1))
    : words.unpublished
  return { ...state, isOpen, status }
}
