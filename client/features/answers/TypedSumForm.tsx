import { type ReactNode, useId, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { amountWords } from '#shared/writing/costs/costWords.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Field } from '../../ui/Field.tsx'
import { PopoverForm } from '../../ui/PopoverForm.tsx'
import type { MenuPlacement } from './AnswerMenu.tsx'
import { answerWords } from './messages.ts'
import { SumReading } from './SumReading.tsx'
import './answers.css'

type Props = MenuPlacement & {
  typed: TypedPlanState
  sum: Sum
  onCount: (total: string) => void
}

/** Asks what a sum comes to, if not what was read: a rate's total, for example. */
export function TypedSumForm({ typed, sum, anchor, finalFocus, onCount, onClose }: Props): ReactNode {
  const say = useMessages(answerWords)
  const id = useId()
  const [words, setWords] = useState('')
  const [isRefused, setRefused] = useState(false)
  return (
    <PopoverForm
      aria-label={say.total}
      finalFocus={finalFocus ?? (() => anchor)}
      {...{ anchor, onClose }}
      hint={say.totalHint}
      action={say.count}
      onSubmit={() => (amountWords(typed, words, sum) === null ? setRefused(true) : onCount(words))}
    >
      <Field
        label={say.total}
        aria-describedby={id}
        placeholder={answerWords[typed.plan.lang].totalExample}
        autoComplete="off"
        enterKeyHint="done"
        value={words}
        onChange={(next) => {
          setWords(next)
          setRefused(false)
        }}
      />
      <SumReading
        {...{ id, words }}
        unit={sum.amount.unit}
        obstacle={isRefused ? { reason: 'needsAmount' } : null}
      />
    </PopoverForm>
  )
}
