import { BlockId } from '#shared/plan/ids.ts'
import { MAX_TITLE_LENGTH } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { joinWords } from '../../../../lib/joinWords.ts'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { Checkbox, Field } from '../../../../ui/Field.tsx'
import { SelectField } from '../../../../ui/Select.tsx'
import { useDraft } from '../../../../ui/useDraft.ts'
import { monthOptions, monthSpan, nearestMonth } from '../page/months.ts'
import { NoteLine, ResultFields } from '../report/DetailFields.tsx'
import { type ReportChanges, type ReportDraft, sendReport, typedReportWords } from '../report/draft.ts'
import { SentenceField } from '../report/SentenceField.tsx'
import type { ViewProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'
import { listWords } from './messages.ts'

type Props = ViewProps & { onAdded: (key: string) => void; onClose: () => void }

type Work = {
  title: string
  month: string
  section: string
  unplanned: boolean
  isDone: boolean
  details: ReportChanges
}

/** Adds a row. Most are added afterwards, so it can be reported as done in the same step. */
export function AddWorkDialog({ view, onAdded, onClose }: Props) {
  const { progress, journal } = view
  const { words, terms, lang } = useWords()
  const list = useMessages(listWords)
  const { span: period, sections } = progress.baseline
  const day = today()
  const kept = useDraft<Work>(journal, {
    name: 'new work',
    label: words.addWork,
    initial: {
      title: '',
      month: nearestMonth(period, day),
      section: '',
      unplanned: true,
      isDone: true,
      details: {},
    },
    words: (work) => joinWords(work.title, typedReportWords(work.details)),
  })
  const { title, month, section, unplanned, isDone, details } = kept.value
  const close = kept.closing(onClose)
  const hasBegun = month <= day
  const fields = {
    details,
    onChange: (change: ReportChanges) => kept.setter('details')({ ...details, ...change }),
  }
  const span = monthSpan(month)
  const row = { title: title.trim(), kind: 'added' as const }
  const draft: ReportDraft = {
    ...details,
    date: span.last < day ? span.last : day,
    asPlanned: true,
    status: 'done',
  }
  const run = async (): Promise<void> => {
    const work = journal.propose({
      kind: 'row-added',
      title: row.title,
      section: BlockId.safeParse(section).data ?? null,
      span,
      unplanned,
    })
    if (isDone && hasBegun) sendReport(view, row, { ...draft, work })
    onAdded(work)
    close()
  }
  const headings = sections.map(({ block, heading }) => ({ value: block, label: heading }))
  return (
    <FormDialog
      title={words.addWork}
      action={{ label: list.add, run, disabled: title.trim() === '' }}
      onClose={close}
    >
      <Field
        label={terms.column.work}
        required
        maxLength={MAX_TITLE_LENGTH}
        value={title}
        onChange={kept.setter('title')}
      />
      <div className="columns report-pair">
        <SelectField
          label={words.month}
          options={monthOptions(period, [], lang)}
          value={month}
          onChange={kept.setter('month')}
        />
        <SelectField<string>
          label={list.section}
          options={[{ value: '', label: words.none }, ...headings]}
          value={section}
          onChange={kept.setter('section')}
        />
      </div>
      <Checkbox label={list.unplanned} checked={unplanned} onChange={kept.setter('unplanned')} />
      {hasBegun && <Checkbox label={terms.status.done} checked={isDone} onChange={kept.setter('isDone')} />}
      {hasBegun && isDone && (
        <>
          <NoteLine {...fields} />
          <div className="columns report-pair">
            <ResultFields {...fields} />
          </div>
          {row.title && (
            <SentenceField row={row} draft={draft} lang={progress.baseline.lang} onChange={fields.onChange} />
          )}
        </>
      )}
    </FormDialog>
  )
}
