import { canTick } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { Row } from '#shared/plugins/year/progress/rows.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { Button } from '../../../../ui/Button.tsx'
import { NoteLine, ResultFields } from '../report/DetailFields.tsx'
import type { Changes, ReportDraft } from '../report/draft.ts'
import { GoalFields, lacksAnswer } from '../report/GoalFields.tsx'
import { SentenceField } from '../report/SentenceField.tsx'
import { listWords } from './messages.ts'

type End = 'save' | 'discard'
type Props = {
  progress: Progress
  row: Row
  draft: ReportDraft
  onChange: (change: Changes) => void
  onEnd: (how: End) => void
}

/** Not when an unsaved form comes back with the page. */
const focusFirstField = (form: HTMLFormElement | null): void => {
  if (!form?.parentElement?.contains(document.activeElement)) return
  form.querySelector('input')?.focus()
  // On a phone the sentence would be below the fold.
  form.scrollIntoView({ block: 'nearest' })
}

/** The fields that open under a row: what was done or a goal's result, and the sentence that will be printed. */
export function DetailsForm({ progress, row, draft, onChange, onEnd }: Props) {
  const list = useMessages(listWords)
  const { cancel, save } = useMessages(commonWords)
  const { goal, title } = row
  const end = (form: HTMLFormElement | null, how: End): void => {
    form?.parentElement?.querySelector<HTMLElement>('.tracked-write')?.focus()
    onEnd(how)
  }
  return (
    <form
      ref={focusFirstField}
      className="compact tracked-details"
      data-goal={goal !== null}
      aria-label={title}
      onSubmit={(event) => {
        event.preventDefault()
        end(event.currentTarget, 'save')
      }}
    >
      {goal ? (
        <GoalFields progress={progress} goal={goal} draft={draft} onChange={onChange} />
      ) : (
        <>
          <NoteLine details={draft} onChange={onChange} />
          <ResultFields details={draft} onChange={onChange} />
        </>
      )}
      <SentenceField row={row} draft={draft} lang={progress.baseline.lang} onChange={onChange} />
      <div className="row nowrap end">
        <Button variant="quiet" onClick={({ currentTarget }) => end(currentTarget.form, 'discard')}>
          {cancel}
        </Button>
        <Button type="submit" disabled={goal !== null && lacksAnswer(progress, goal, draft)}>
          {canTick(row) ? list.markDone : save}
        </Button>
      </div>
    </form>
  )
}
