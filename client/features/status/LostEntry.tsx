import type { ReactNode } from 'react'
import type { LostRow } from '#shared/wire/routes/lost.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { Slot } from '../../plugins/Slot.tsx'
import type { Slots } from '../../plugins/types.ts'
import { newerWords } from './messages/newer.ts'

/** What people call each kind of event. The first match holds. */
const NAMES: [RegExp, keyof typeof newerWords.en.kinds][] = [
  [/^(comment|reply|comment-edited|thread-opened)$/, 'comment'],
  [/^(progress-|work-|report-|files-)/, 'report'],
  [/^(erase|content-erased)$/, 'erasure'],
  [/^vote-/, 'vote'],
  [/^(meeting-recorded|meeting-corrected|round-closed|tally-)/, 'result'],
  [/^round-/, 'round'],
  [/^meeting-/, 'meeting'],
  [/^stage$/, 'stage'],
  [/^consultation-/, 'consultation'],
  [/^(resolve|reopen|suggestion-|comments-|conflict-)/, 'decision'],
  [/published$|^objection/, 'publicity'],
  [/^(score|criterion-|review-)/, 'score'],
  [/^(row-|goal-|budget-)/, 'tracking'],
  [/^year-/, 'year'],
]

type LostEntryProps = Pick<Slots['lostFigures'], 'plan' | 'titles'> & {
  event: Pick<LostRow, 'kind' | 'at' | 'facts' | 'author' | 'voter'>
  texts: readonly string[]
  children?: ReactNode
}

/** One event that a restore took away: what, who, when, and its figures and words. */
export function LostEntry({
  event: { kind, at, facts, author, voter },
  plan,
  titles,
  texts,
  children,
}: LostEntryProps): ReactNode {
  const words = useMessages(newerWords)
  const common = useMessages(commonWords)
  const { choice, outcome, stage, tally } = facts
  const hasFigures = [facts.rows, facts.date, facts.counting, facts.amount].some((one) => one !== undefined)
  const details = [
    facts.voter && voter !== author && (voter ?? words.unknown),
    choice && words.choice[choice],
    outcome && words.outcome[outcome],
    stage && common.stage[stage],
    tally && words.tally(tally),
  ]
  return (
    <li className="stack gap-1">
      <div>
        <strong>{words.kinds[NAMES.find(([pattern]) => pattern.test(kind))?.[1] ?? 'other']}</strong>
        {['', ...details.filter(Boolean)].join(' · ')}
      </div>
      {hasFigures && <Slot name="lostFigures" plan={plan} facts={facts} titles={titles} />}
      <div>{`${author ?? words.unknown} · ${localDateTime(at).replace('T', ' ')}`}</div>
      {texts.length > 0 && <blockquote className="prewrap">{texts.join('\n')}</blockquote>}
      {children}
    </li>
  )
}
