import { useState } from 'react'
import { Counting, MAX_TITLE_LENGTH, MAX_UNIT_LENGTH } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { Field } from '../../../../ui/Field.tsx'
import { FigureField } from '../report/FigureField.tsx'
import { CountingChoice } from '../report/GoalFields.tsx'
import type { ViewProps } from '../report/target.ts'
import { listWords } from './messages.ts'

type Props = ViewProps & { onAdded: () => void; onClose: () => void }

/** Adds a goal that the reading missed. */
export function AddGoalDialog({ view: { journal }, onAdded, onClose }: Props) {
  const list = useMessages(listWords)
  const [title, setTitle] = useState('')
  const [counting, setCounting] = useState<Counting>('sum')
  const [value, setValue] = useState<number>()
  const [unit, setUnit] = useState('')
  const hasFigure = counting === 'sum' || counting === 'latest'
  const run = async (): Promise<void> => {
    const target = hasFigure ? { value: value ?? null, unit: unit.trim() } : { value: null, unit: '' }
    const row = { title: title.trim(), section: null, span: null, unplanned: false }
    journal.propose({ kind: 'row-added', ...row, goal: { counting, ...target } })
    onAdded()
    onClose()
  }
  return (
    <FormDialog
      title={list.addGoal}
      action={{ label: list.add, run, disabled: title.trim() === '' }}
      onClose={onClose}
    >
      <Field
        label={list.name}
        placeholder={list.goalExample}
        maxLength={MAX_TITLE_LENGTH}
        value={title}
        onChange={setTitle}
      />
      <CountingChoice options={Counting.options} value={counting} onChange={setCounting} />
      {hasFigure && (
        <div className="columns report-pair">
          <FigureField required label={list.target} value={value} onChange={setValue} />
          <Field label={list.unit} maxLength={MAX_UNIT_LENGTH} value={unit} onChange={setUnit} />
        </div>
      )}
    </FormDialog>
  )
}
