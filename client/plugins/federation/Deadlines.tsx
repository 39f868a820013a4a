import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { dayOfDate } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import { useNow } from '../../ui/useNow.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { affiliationWords } from './messages/affiliation.ts'

/** A deadline that is further away, or longer past, is on the committee's page only. */
const NEAR_MS = 60 * DAY_MS

/** The federation's deadlines that are near and not met, as rows of 等我处理. */
export default function Deadlines() {
  const words = useMessages(affiliationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const now = useNow()
  const { data } = useServerData('deadlines', () => call(affiliationApi.deadlines), {
    revalidateOnFocus: true,
  })
  return data?.deadlines
    .filter(({ date, isSubmitted }) => !isSubmitted && Math.abs(Date.parse(date) - now) < NEAR_MS)
    .map(({ year, category, date }) => (
      <p key={`${year} ${category}`} className="inbox-row inbox-deadline">
        <span className={date < today() ? 'text-bad' : undefined}>
          {words.owed(year, terms.category[category], terms.due(dayOfDate(date)))}
        </span>
        <span className="hint">{words.howToSubmit(data.federation)}</span>
      </p>
    ))
}
