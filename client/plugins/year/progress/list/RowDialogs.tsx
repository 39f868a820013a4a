import { useState } from 'react'
import { MAX_TITLE_LENGTH, type RowEvent } from '#shared/record/progress/events.ts'
import { formatWhenAsWritten } from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { joinWords } from '../../../../lib/joinWords.ts'
import type { Journal } from '../../../../sync/record/journal.ts'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { Checkbox, Field } from '../../../../ui/Field.tsx'
import { useDraft } from '../../../../ui/useDraft.ts'
import { usePaged } from '../../../../ui/usePaged.tsx'
import { CountingChoice, countingsOf } from '../report/GoalFields.tsx'
import { dotted, useWords } from '../useWords.ts'
import { listWords } from './messages.ts'

export type RowDialogProps = {
  journal: Journal
  progress: Progress
  row: ProgressRow
  onChange: (event: RowEvent) => void
  onClose: () => void
}

export function RenameRowDialog({ journal, row, onChange, onClose }: RowDialogProps) {
  const common = useMessages(commonWords)
  const list = useMessages(listWords)
  const kept = useDraft(journal, {
    name: `rename ${row.key}`,
    label: list.rename,
    initial: row.title.slice(0, MAX_TITLE_LENGTH),
    words: joinWords,
    basis: () => row.title,
  })
  const title = kept.value.trim()
  const run = async (): Promise<void> => {
    kept.discard()
    onChange({
      kind: 'row-renamed',
      row: row.key,
      title: title === '' || title === row.originalTitle ? null : title,
    })
  }
  return (
    <FormDialog title={list.rename} action={{ label: common.save, run }} onClose={kept.closing(onClose)}>
      <Field
        label={list.name}
        placeholder={row.originalTitle}
        maxLength={MAX_TITLE_LENGTH}
        value={kept.value}
        onChange={kept.set}
      />
      <p className="soft">{list.renameHint}</p>
    </FormDialog>
  )
}

export function MergeDialog({ progress, row, onChange, onClose }: RowDialogProps) {
  const { lang } = useWords()
  const list = useMessages(listWords)
  const [search, setSearch] = useState('')
  const [into, setInto] = useState<string | null>(null)
  const query = search.trim().toLowerCase()
  const { shown, moreButton } = usePaged(
    progress.rows.filter(
      ({ key, goal, title }) =>
        key !== row.key && !goal === !row.goal && (key === into || title.toLowerCase().includes(query)),
    ),
  )
  const run = async (): Promise<void> => onChange({ kind: 'row-merged', row: row.key, into })
  return (
    <FormDialog
      title={list.merge}
      action={{ label: list.mergeAction, run, disabled: into === null }}
      onClose={onClose}
    >
      <p className="soft">{list.mergeHint(row.title)}</p>
      <Field type="search" label={list.search} value={search} onChange={setSearch} />
      {shown.length === 0 && <p className="soft">{list.empty.search}</p>}
      {shown.map((other) => (
        <Checkbox
          key={other.key}
          type="radio"
          name="into"
          label={dotted(formatWhenAsWritten(other, lang), other.title)}
          checked={other.key === into}
          onChange={() => setInto(other.key)}
        />
      ))}
      {moreButton}
    </FormDialog>
  )
}

export function CountingDialog({ row, onChange, onClose }: RowDialogProps) {
  const common = useMessages(commonWords)
  const list = useMessages(listWords)
  const [counting, setCounting] = useState(row.goal?.measure ?? null)
  const run = async (): Promise<void> => onChange({ kind: 'goal-counted', row: row.key, counting })
  return (
    <FormDialog title={list.counting} action={{ label: common.save, run }} onClose={onClose}>
      <p>{row.quote}</p>
      <CountingChoice
        options={row.goal ? countingsOf(row.goal) : []}
        value={counting}
        onChange={setCounting}
      />
    </FormDialog>
  )
}
