import { canTick } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import { today } from '../../../../lib/dates.ts'
import { Button } from '../../../../ui/Button.tsx'
import { Form } from '../../../../ui/Form.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import { NoteLine, ResultFields } from '../report/DetailFields.tsx'
import type { ReportChanges, ReportDraft } from '../report/draft.ts'
import { FigureInput } from '../report/FigureInput.tsx'
import { GoalFields, lacksAnswer } from '../report/GoalFields.tsx'
import { reportToEdit } from '../report/newReport.ts'
import { SentenceField } from '../report/SentenceField.tsx'
import { useWords } from '../useWords.ts'
import { listWords } from './messages.ts'

type End = 'save' | 'discard'
type Props = {
  progress: Progress
  row: ProgressRow
  draft: ReportDraft
  onChange: (change: ReportChanges) => void
  onEnd: (how: End) => void
}

/** Not when an unsaved form comes back with the page. */
const focusFirstField = (form: HTMLFormElement | null): void => {
  if (!form?.parentElement?.contains(document.activeElement)) return
  form.querySelector('input')?.focus()
  // On a phone the sentence would be below the fold.
  form.scrollIntoView({ block: 'nearest' })
}

/** A rate such as 每人300元 gives the row no `budget`, but money is spent on it too. */
const hasBudget = ({ budget, item, goal }: ProgressRow): boolean =>
  budget !== null || Boolean((item ?? goal)?.amount)

/** The fields that open under a row: what was done or a goal's result, what was spent, and the sentence that will be printed. */
export function DetailsForm({ progress, row, draft, onChange, onEnd }: Props) {
  const list = useMessages(listWords)
  const { cancel, save } = useMessages(commonWords)
  const { words, terms } = useWords()
  const edited = reportToEdit(progress, row, useMe())
  const { goal, title } = row
  const { currency } = progress.baseline
  const spentField = hasBudget(row) && (
    <FigureInput
      label={terms.column.spent}
      unit={currency}
      value={draft.spent}
      onChange={(spent) => onChange({ spent })}
    />
  )
  const spentBefore = sum(row.reports.map(({ id, spent }) => (id === edited?.id ? 0 : spent)))
  const end = (form: HTMLFormElement | null, how: End): void => {
    form?.parentElement?.querySelector<HTMLElement>('.tracked-write')?.focus()
    onEnd(how)
  }
  return (
    <Form
      ref={focusFirstField}
      className="compact tracked-details"
      data-goal={goal !== null}
      data-budget={hasBudget(row)}
      aria-label={title}
      onSubmit={(form) => end(form, 'save')}
    >
      {goal ? (
        <>
          <GoalFields progress={progress} goal={goal} draft={draft} onChange={onChange} />
          {spentField}
        </>
      ) : (
        <>
          <NoteLine details={draft} onChange={onChange} />
          {spentField}
          <ResultFields details={draft} onChange={onChange} />
        </>
      )}
      {spentField && spentBefore > 0 && (
        <p className="soft">{words.spentBefore(exactFigure(spentBefore, currency))}</p>
      )}
      <SentenceField row={row} draft={draft} lang={progress.baseline.lang} onChange={onChange} />
      <div className="row nowrap end">
        <Button variant="quiet" onClick={({ currentTarget }) => end(currentTarget.form, 'discard')}>
          {cancel}
        </Button>
        <Button type="submit" disabled={goal !== null && lacksAnswer(progress, goal, draft)}>
          {canTick(row, today()) ? list.markDone : save}
        </Button>
      </div>
    </Form>
  )
}
