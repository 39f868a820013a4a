import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { BackupStatus } from '#shared/wire/backups.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { serverWords } from './messages/server.ts'

type Props = { backup: BackupStatus; now: number; isOperator?: boolean }

const timeOf = (at: number): string => localDateTime(at).replace('T', ' ')

/** The age of the last good backup by the server's time `now`, and what to do about it. */
export function BackupSentence({ backup, now, isOperator = false }: Props): string {
  const words = useMessages(serverWords)
  const { lastGoodAt: at, failure, isOverdue, isDaily, copy, unverifiedAt } = backup
  const age =
    at === null ? words.noBackup : words.lastBackup(Math.max(0, Math.floor((now - at) / DAY_MS)), timeOf(at))
  const advice = isOperator ? '' : words.tellOperator
  const saved = unverifiedAt === undefined ? '' : words.unverified(timeOf(unverifiedAt))
  const damage = failure === 'damaged' ? words.failure.damaged + saved : ''
  // Damage is about the data, not about the second copy.
  if (copy?.failure && copy.failure !== 'damaged') {
    const last = copy.lastGoodAt === null ? null : localDateTime(copy.lastGoodAt).slice(0, 10)
    return age + damage + words.copyFailed(last) + words.failure[copy.failure] + advice
  }
  if (failure === 'damaged') return age + damage + advice
  if (failure !== null) return age + words.failure[failure] + advice
  if (isOverdue) return age + advice
  return age + (isDaily ? words.daily : words.notDaily)
}
