import { useMemo, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { formatWhenAsWritten } from '#shared/plugins/year/progress/format.ts'
import { isCurrentCriterion } from '#shared/plugins/year/progress/scores/criteria.ts'
import { trackedIn } from '#shared/plugins/year/progress/tracked.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { LastLookRow } from '../../../features/lastLook/LastLookRow.tsx'
import type { Slots } from '../../types.ts'
import { trackedWords } from './messages.ts'
import './tracked.css'

/** The rows that progress will be reported on, counted and listed. */
export default function TrackedRow({ plan, frozen, meetingDate, onGo }: Slots['lastLook']) {
  const { rows, criteria } = useMemo(
    () => trackedIn({ id: plan, frozen, adoptedOn: meetingDate }),
    [plan, frozen, meetingDate],
  )
  const { lang } = frozen.document
  const words = useMessages(trackedWords)
  const reading = useMessages(readingWords)
  const [isOpen, setOpen] = useState(false)
  const entries = rows.map((row) => ({ ...row, quote: row.title, when: formatWhenAsWritten(row, lang) }))
  const all = {
    goals: entries.filter(({ kind }) => kind === 'goal'),
    work: entries.filter(({ kind }) => kind !== 'goal'),
    criteria: criteria.filter(isCurrentCriterion),
  }
  const kinds = (['goals', 'work', 'criteria'] as const).filter((kind) => all[kind].length > 0)
  if (kinds.length === 0) return <LastLookRow tone="warn">{words.nothingTracked}</LastLookRow>
  const summary = words.tracked(reading.list(kinds.map((kind) => words.counts[kind](all[kind].length))))
  return (
    <LastLookRow tone="good" action={{ name: words.showList, run: () => setOpen(true) }}>
      {summary}
      {isOpen && (
        <Dialog title={summary} size="large" onClose={() => setOpen(false)}>
          {kinds.map((kind) => (
            <section key={kind} className="tracked-list">
              <h3>{words.kinds[kind]}</h3>
              <ul className="list">
                {all[kind].map((entry) => (
                  <li key={entry.key}>
                    <button type="button" onClick={() => onGo(entry.block as BlockId)}>
                      <span lang={lang} className="grow">
                        {entry.quote}
                      </span>
                      {'when' in entry && <span className="soft">{entry.when}</span>}
                    </button>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </Dialog>
      )}
    </LastLookRow>
  )
}
