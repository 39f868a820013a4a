import { Counting, MAX_TITLE_LENGTH, MAX_UNIT_LENGTH } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { joinWords } from '../../../../lib/joinWords.ts'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { Field } from '../../../../ui/Field.tsx'
import { useDraft } from '../../../../ui/useDraft.ts'
import { FigureInput } from '../report/FigureInput.tsx'
import { CountingChoice } from '../report/GoalFields.tsx'
import type { ViewProps } from '../report/target.ts'
import { listWords } from './messages.ts'

type Props = ViewProps & { onAdded: () => void; onClose: () => void }

type Goal = { title: string; counting: Counting; value: number | undefined; unit: string }

/** Adds a goal that the reading missed. */
export function AddGoalDialog({ view: { journal }, onAdded, onClose }: Props) {
  const list = useMessages(listWords)
  const kept = useDraft<Goal>(journal, {
    name: 'new goal',
    label: list.addGoal,
    initial: { title: '', counting: 'sum', value: undefined, unit: '' },
    words: (goal) => joinWords(goal.title, goal.value, goal.unit),
  })
  const { title, counting, value, unit } = kept.value
  const close = kept.closing(onClose)
  const hasFigure = counting === 'sum' || counting === 'latest'
  const run = async (): Promise<void> => {
    const target = hasFigure ? { value: value ?? null, unit: unit.trim() } : { value: null, unit: '' }
    const row = { title: title.trim(), section: null, span: null, unplanned: false }
    journal.propose({ kind: 'row-added', ...row, goal: { counting, ...target } })
    onAdded()
    close()
  }
  return (
    <FormDialog
      title={list.addGoal}
      action={{ label: list.add, run, disabled: title.trim() === '' }}
      onClose={close}
    >
      <Field
        label={list.name}
        placeholder={list.goalExample}
        maxLength={MAX_TITLE_LENGTH}
        value={title}
        onChange={kept.setter('title')}
      />
      <CountingChoice options={Counting.options} value={counting} onChange={kept.setter('counting')} />
      {hasFigure && (
        <div className="columns report-pair">
          <FigureInput required label={list.target} value={value} onChange={kept.setter('value')} />
          <Field label={list.unit} maxLength={MAX_UNIT_LENGTH} value={unit} onChange={kept.setter('unit')} />
        </div>
      )}
    </FormDialog>
  )
}
