import { Check, Ellipsis, PenLine } from 'lucide-react'
import { memo } from 'react'
import { canTick } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import {
  formatChange,
  formatGoal,
  formatOwners,
  formatPostponement,
  formatWhenAsWritten,
} from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import { today } from '../../../../lib/dates.ts'
import { Button } from '../../../../ui/Button.tsx'
import type { ReportChanges, ReportDraft } from '../report/draft.ts'
import { dotted, useWords } from '../useWords.ts'
import { DetailsForm } from './DetailsForm.tsx'
import { listWords } from './messages.ts'

export type RowAction =
  | { kind: 'open' | 'write' | 'save' | 'discard' | 'restore' }
  | { kind: 'select'; isOn: boolean }
  | { kind: 'type'; change: ReportChanges }
  | { kind: 'menu'; anchor: HTMLElement }

type Props = {
  progress: Progress
  row: ProgressRow
  canReport: boolean
  isSelected: boolean
  /** Set while its fields are open. */
  draft: ReportDraft | undefined
  onAction: (row: ProgressRow, action: RowAction) => void
}

/** What was reported and changed, in one line. */
function Outcome({ row, currency }: { row: ProgressRow; currency: string }) {
  const { words, terms, lang } = useWords()
  const { goal, status, reports, participants, honours, spent, merged, origin, occurrences } = row
  const list = useMessages(listWords)
  const postponed = occurrences.find((one) => one.status === 'postponed')
  const others = merged.map(({ title }) => title).filter((title) => !title.includes(row.title))
  const told = reports.findLast(({ sentence, note }) => sentence ?? note)
  const text = dotted(
    goal && status !== 'unreported' && formatGoal(goal, lang),
    postponed && formatPostponement(postponed, lang),
    participants !== null &&
      (!told?.sentence || participants !== told.participants) &&
      words.people(participants),
    ...honours.filter((honour) => !told?.sentence?.includes(honour)),
    spent > 0 && terms.spent(exactFigure(spent, currency)),
    told?.sentence ?? told?.note,
    !row.hidden && formatChange(row, lang),
    others.length > 0 && list.includes([...new Set(others)].join(terms.separator)),
    (origin === 'unplanned' || origin === 'removed') && terms.origin[origin],
  )
  return text !== '' && <small className="soft clamp">{text}</small>
}

/** One row of the tracking list. It mounts no menu: the list has one for all rows. */
export const RowLine = memo(function RowLine({
  progress,
  row,
  canReport,
  isSelected,
  draft,
  onAction,
}: Props) {
  const { terms, lang } = useWords()
  const list = useMessages(listWords)
  const { title, status, goal, hidden } = row
  const when = goal && row.span === null ? '' : formatWhenAsWritten(row, lang)
  const canAct = canReport && !hidden
  const prompt = goal ? list.enterResult : list.write
  const isDone = status === 'done'
  const about = (label: string): string => label + terms.colon + title
  const statusText = goal ? terms.verdict[goal.verdict] : terms.status[status]
  return (
    <li
      className="tracked"
      data-prompts={isSelected || goal !== null || (row.kind === 'measure' && status === 'unreported')}
    >
      <label className="tracked-box">
        {canAct && canTick(row, today()) && (
          <input
            type="checkbox"
            aria-label={`${when} ${title}`}
            checked={isSelected}
            onChange={({ target }) => onAction(row, { kind: 'select', isOn: target.checked })}
          />
        )}
        {isDone && <Check size={18} aria-hidden />}
      </label>
      <button
        type="button"
        className="tracked-main"
        aria-haspopup="dialog"
        onClick={() => onAction(row, { kind: 'open' })}
      >
        <span className="soft progress-when">{when}</span>{' '}
        <span className="tracked-text">
          <span className="tracked-name">{title}</span>{' '}
          <Outcome row={row} currency={progress.baseline.currency} />
        </span>{' '}
        <span className="soft tracked-state">
          {(status !== 'unreported' || !canReport) && (
            <span data-progress={goal?.verdict ?? status}>{statusText}</span>
          )}{' '}
          {formatOwners(row, lang)}
        </span>
      </button>
      {canAct && (
        <>
          <Button
            variant="quiet"
            className="tracked-write"
            aria-label={about(prompt)}
            aria-expanded={draft !== undefined}
            onClick={({ currentTarget }) => {
              // Safari gives a clicked button no focus.
              currentTarget.focus()
              onAction(row, { kind: 'write' })
            }}
          >
            <PenLine size={16} aria-hidden /> <span>{prompt}</span>
          </Button>
          <Button
            variant="icon"
            aria-label={about(list.more)}
            aria-haspopup="menu"
            onClick={({ currentTarget }) => onAction(row, { kind: 'menu', anchor: currentTarget })}
          >
            <Ellipsis size={18} aria-hidden />
          </Button>
        </>
      )}
      {canReport && hidden && (
        <Button
          variant="quiet"
          aria-label={about(list.restore)}
          onClick={() => onAction(row, { kind: 'restore' })}
        >
          {list.restore}
        </Button>
      )}
      {canAct && draft && (
        <DetailsForm
          progress={progress}
          row={row}
          draft={draft}
          onChange={(change) => onAction(row, { kind: 'type', change })}
          onEnd={(kind) => onAction(row, { kind })}
        />
      )}
    </li>
  )
})
