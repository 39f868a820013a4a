/** A moment's message. Of a plan it names only the title and, once adopted, the rows that are due. */
import { monthOf } from '#shared/plan/calendar/days.ts'
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { dueLists, MAX_LINES } from '#shared/plugins/year/progress/digest.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { Locale } from '#shared/record/reminders/robot.ts'
import { inert } from '#shared/record/reminders/text.ts'
import { REMINDER_WORDS } from '#shared/record/reminders/words.ts'
import { isShareable } from '../../lib/addresses.ts'
import type { Deps } from '../../features/deps.ts'
import { consultationUrl, existingConsultationToken } from '../../features/people/consultationLink.ts'
import { planTitleOf } from '../../features/plans/planRows.ts'
import { loadProgress } from '../year/progress/loadProgress.ts'
import type { Moment } from './moments.ts'

/** 企业微信's limit for text. The other services take more, but nobody reads more in a chat. */
const MAX_BYTES = 2048

/** One robot message made of these reminders. */
export const post = (texts: readonly string[], { lang }: Locale): string =>
  `${REMINDER_WORDS[lang].heading}\n${texts.join('\n\n')}`

export const fitsOnePost = (texts: readonly string[], locale: Locale): boolean =>
  Buffer.byteLength(post(texts, locale)) <= MAX_BYTES

export const sender = async ({ store }: Deps, committee: CommitteeId, { lang }: Locale): Promise<string> =>
  REMINDER_WORDS[lang].from(inert(await store.committees.nameOf(committee)))

/** Null if there is nothing to say. An address that opens only on the server's own computer is left out. */
export async function compose(deps: Deps, moment: Moment, locale: Locale): Promise<string | null> {
  const { store } = deps
  const { plan } = moment
  const { lang, timeZone } = locale
  const words = REMINDER_WORDS[lang]
  const from = await sender(deps, plan.committee, locale)
  const title = inert((await planTitleOf(deps, plan)) ?? '')
  const hasLink = isShareable(deps.url())
  const page = `${deps.url()}/plan/${plan.id}`
  const message = (sentence: string, link = page): string => from + sentence + (hasLink ? `\n${link}` : '')
  const day = (date: string | null): string =>
    date === null ? '' : new Date(date).toLocaleDateString(lang, { dateStyle: 'long', timeZone: 'UTC' })
  const time = (at: number | null): string =>
    at === null ? '' : new Date(at).toLocaleString(lang, { dateStyle: 'long', timeStyle: 'short', timeZone })
  const urgency = 'isClosing' in moment && moment.isClosing ? words.closingSoon : ''

  switch (moment.kind) {
    case 'consultation': {
      // Only the chair makes a link, so one that she has revoked is not replaced behind her back.
      const token = hasLink ? await existingConsultationToken(store, plan.id) : null
      const sentence = token === null || moment.isClosing ? words.remind : words.announcement
      const link = token === null ? page : consultationUrl(deps.url(), plan.id, token)
      return message(urgency + sentence(title, day(moment.lastDay)), link)
    }
    case 'vote-announced':
      return message(words.voteAnnounced(title, time(moment.opensAt)))
    case 'vote':
      return message(urgency + words.vote(title, time(moment.closesAt)))
    case 'meeting-vote':
      return message(words.meetingVote(title))
    case 'adopted':
      return message(words.adopted(title, day(moment.date)))
    case 'monthly': {
      const progress = await loadProgress(store, plan.id)
      if (progress === null) return null
      const month = PROGRESS_WORDS[lang].month(monthOf(parseMonth(moment.today.slice(0, 7))))
      const heading = words.monthly(inert(progress.baseline.title ?? ''), month)
      for (let maxLines = MAX_LINES; ; maxLines -= 1) {
        const lists = dueLists(progress, moment.today, { lang, maxLines, clean: inert })
        if (lists === '') return null
        const text = message(`${heading}\n${lists}`, `${page}/progress`)
        if (maxLines === 0 || fitsOnePost([text], locale)) return text
      }
    }
  }
}
