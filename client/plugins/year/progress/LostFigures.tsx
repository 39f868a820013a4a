import type { ReactNode } from 'react'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { messages, useMessages } from '../../../i18n/messages.ts'
import type { Slots } from '../../types.ts'
import { useProgress } from './useProgress.ts'
import { dotted, useWords } from './useWords.ts'

const lostWords = messages({
  'zh-Hans': { unknownRow: '备份里没有的一项', lostFigure: '数值' },
  en: { unknownRow: 'A row that the backup lacks', lostFigure: 'Figure' },
})

/** The names of the rows, their occurrences and the score sheet's rows, by key. */
function titlesOf({ rows, hidden, baseline }: Progress): Map<string, string> {
  const named = [...rows, ...hidden].flatMap((row) => [row, ...row.merged, ...row.occurrences])
  return new Map([
    ...baseline.criteria.map(({ key, text, quote }) => [key, text ?? quote] as const),
    ...named.map(({ key, title }) => [key, title] as const),
  ])
}

/** The rows and figures of a report, or of a change to the tracking list, that a restore took away. */
export default function LostFigures({ plan, facts, titles: kept }: Slots['lostFigures']): ReactNode {
  const { lang, terms } = useWords()
  const words = useMessages(lostWords)
  const { view, error } = useProgress(plan)
  const titles = view && titlesOf(view.progress)
  const isLoading = view === undefined && error === undefined
  const rows = (facts.rows ?? []).map(
    (key) => titles?.get(key) ?? kept?.get(key) ?? (isLoading ? '…' : words.unknownRow),
  )
  const { date, status, rating, counting, value, outOf, participants, spent, amount } = facts
  const figure = (label: string, count: number | null | undefined): string | false =>
    typeof count === 'number' && label + terms.colon + count.toLocaleString(lang)
  return (
    <div>
      {dotted(
        [...new Set(rows)].join(terms.separator),
        date,
        status && terms.status[status],
        rating && terms.verdict[rating],
        counting && terms.counting[counting],
        typeof value === 'number' && outOf ? terms.complied(value, outOf) : figure(words.lostFigure, value),
        figure(terms.column.participants, participants),
        figure(terms.column.spent, spent),
        figure(terms.column.total, amount),
      )}
    </div>
  )
}
