import { MAX_POINTS, MAX_TITLE_LENGTH } from '#shared/record/progress/events.ts'
import { MAX_CRITERION_LENGTH } from '#shared/record/progress/scoreEvents.ts'
import { SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Field, NumberField, TextArea } from '../../../ui/Field.tsx'
import { useDraft } from '../../../ui/useDraft.ts'
import { scoreWords } from './messages.ts'

/** Without a key, a new row. */
export type CriterionDraft = Pick<ScoreRow, 'text' | 'group' | 'points'> & { key?: string }

type Props = { journal: Journal; row: CriterionDraft; onClose: () => void }

export function CriterionDialog({ journal, row, onClose }: Props) {
  const words = useMessages(scoreWords)
  const common = useMessages(commonWords)
  const terms = useMessages(PROGRESS_WORDS)
  const sheetTerms = useMessages(SCORE_WORDS)
  const title = row.key === undefined ? words.add : words.edit
  const kept = useDraft<CriterionDraft>(journal, {
    name: `criterion ${row.key ?? ''}`,
    label: title,
    initial: { text: row.text, group: row.group, points: row.points },
    words: (typed) => joinWords(typed.text, typed.group, typed.points),
    basis: () => [row.text, row.group, row.points],
  })
  const draft = kept.value
  const close = kept.closing(onClose)
  const [text, group, points] = [draft.text.trim(), draft.group.trim(), draft.points]
  const run = async (): Promise<void> => {
    const changes = { ...(text !== row.text && { text }), ...(group !== row.group && { group }) }
    if (row.key === undefined) journal.propose({ kind: 'criterion-added', text, group, points })
    else {
      if (Object.keys(changes).length > 0)
        journal.propose({ kind: 'criterion-changed', row: row.key, ...changes })
      if (points !== row.points)
        journal.propose({ kind: 'score-entered', row: row.key, column: 'points', value: points })
    }
    close()
  }
  return (
    <FormDialog title={title} action={{ label: common.save, run, disabled: text === '' }} onClose={close}>
      <TextArea
        label={terms.column.criterion}
        rows={4}
        maxLength={MAX_CRITERION_LENGTH}
        value={draft.text}
        onChange={kept.setter('text')}
      />
      <div className="columns">
        <Field
          label={sheetTerms.group}
          placeholder={words.groupHint}
          maxLength={MAX_TITLE_LENGTH}
          value={draft.group}
          onChange={kept.setter('group')}
        />
        <NumberField
          label={terms.score.points}
          required
          inputMode="decimal"
          step="any"
          max={MAX_POINTS}
          value={points}
          onChange={kept.setter('points')}
        />
      </div>
      <p className="hint">{words.disclosed}</p>
    </FormDialog>
  )
}
