import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { dueDates, reportDates } from '#shared/record/dates.ts'
import { needsReason, WorkStatus } from '#shared/record/progress/events.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { formatWhenAsWritten } from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { today } from '../../../../lib/dates.ts'
import { DateField } from '../../../../ui/DateField.tsx'
import { RadioRow, TextArea } from '../../../../ui/Field.tsx'
import { SelectField } from '../../../../ui/Select.tsx'
import { dotted, useWords } from '../useWords.ts'
import { ResultFields } from './DetailFields.tsx'
import type { ReportChanges, ReportDraft } from './draft.ts'
import { FigureInput } from './FigureInput.tsx'
import { GoalFields, NO_RESULT } from './GoalFields.tsx'
import { SentenceField } from './SentenceField.tsx'
import { findRow } from './target.ts'

type Props = {
  progress: Progress
  /** None for an expense that belongs to no row. */
  row: ProgressRow | undefined
  draft: ReportDraft
  /** The report that is being corrected. */
  stored: Report | undefined
  onChange: (change: ReportChanges) => void
}

function NoteField({ label, draft, onChange }: Props & { label: string }) {
  return (
    <TextArea
      label={label}
      required={needsReason(draft.status)}
      maxLength={MAX_COMMENT_LENGTH}
      value={draft.note ?? ''}
      onChange={(note) => onChange({ note: note.trimStart() || undefined })}
    />
  )
}

function DateAndMoney({
  progress,
  draft,
  stored,
  onChange,
  isExpense = false,
}: Props & { isExpense?: boolean }) {
  const { terms } = useWords()
  return (
    <div className="columns report-pair">
      <DateField
        limits={reportDates(progress.baseline.span, today())}
        stored={stored?.date}
        required
        label={terms.column.date}
        max={today()}
        value={draft.date}
        onChange={(date) => onChange({ date, asPlanned: undefined })}
      />
      <FigureInput
        label={terms.column.spent}
        unit={progress.baseline.currency}
        required={isExpense}
        value={draft.spent}
        onChange={(spent) => onChange({ spent })}
      />
    </div>
  )
}

export function ExpenseFields(props: Props) {
  const { progress, draft, onChange } = props
  const { words, lang } = useWords()
  const rows = progress.rows
    .filter(({ kind }) => kind !== 'goal')
    .map((row) => ({ value: row.key, label: dotted(formatWhenAsWritten(row, lang), row.title) }))
  return (
    <>
      <DateAndMoney {...props} isExpense />
      <NoteField {...props} label={words.purpose} />
      <SelectField
        label={words.spentOn}
        options={[{ value: '', label: words.none }, ...rows]}
        value={findRow(progress, draft.work)?.key ?? ''}
        onChange={(key) => onChange({ work: key || undefined })}
      />
    </>
  )
}

export function ReportFields(props: Props) {
  const { progress, row, draft, onChange } = props
  const { words, terms } = useWords()
  const isAboutWork = (draft.work ?? draft.adds) !== undefined
  const goal = findRow(progress, draft.goal)?.goal
  const goalFields = goal && <GoalFields progress={progress} goal={goal} draft={draft} onChange={onChange} />
  const others = isAboutWork
    ? row?.reports.filter((one) => one.id !== props.stored?.id && one.work === draft.work)
    : []
  const counted = sum((others ?? []).map(({ participants }) => participants))
  const goals = progress.goals
    .filter(({ removed, key }) => !removed || key === draft.goal)
    .map(({ key, title }) => ({ value: key, label: title }))
  return (
    <>
      {isAboutWork ? (
        <RadioRow<WorkStatus>
          label={terms.column.status}
          options={Object.fromEntries(WorkStatus.options.map((status) => [status, terms.status[status]]))}
          value={draft.status ?? null}
          onChange={(status) => onChange({ status, until: undefined })}
        />
      ) : (
        goalFields
      )}
      <NoteField {...props} label={needsReason(draft.status) ? words.reason : words.note} />
      {draft.status === 'postponed' && (
        <DateField
          limits={dueDates(progress.baseline.span, today())}
          stored={props.stored?.until}
          label={words.until}
          min={draft.date}
          value={draft.until ?? ''}
          onChange={(until) => onChange({ until: until || undefined })}
        />
      )}
      {isAboutWork && (
        <div className="columns report-pair">
          <ResultFields details={draft} onChange={onChange} />
        </div>
      )}
      {counted > 0 && <p className="soft">{words.addsUp(counted)}</p>}
      <DateAndMoney {...props} />
      {row && <SentenceField row={row} draft={draft} lang={progress.baseline.lang} onChange={onChange} />}
      {isAboutWork && goals.length > 0 && (
        <>
          <SelectField
            label={words.towardGoal}
            value={draft.goal ?? ''}
            options={[{ value: '', label: words.none }, ...goals]}
            onChange={(key) => onChange({ goal: key || undefined, counting: undefined, ...NO_RESULT })}
          />
          {goalFields}
        </>
      )}
    </>
  )
}
