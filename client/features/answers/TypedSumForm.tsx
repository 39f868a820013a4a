import { type ReactNode, useId, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { amountWords } from '#shared/writing/costs/costWords.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Popover } from '../../ui/Popover.tsx'
import type { MenuPlacement } from './AnswerMenu.tsx'
import { answerWords } from './messages.ts'
import { SumReading } from './SumReading.tsx'
import './answers.css'

type Props = MenuPlacement & {
  typed: TypedPlanState
  sum: Sum
  onCount: (total: string) => void
}

/** Asks what a rate, or a sum that was only partly read, comes to. */
export function TypedSumForm({ typed, sum, anchor, finalFocus, onCount, onClose }: Props): ReactNode {
  const say = useMessages(answerWords)
  const id = useId()
  const [words, setWords] = useState('')
  const [isRefused, setRefused] = useState(false)
  return (
    <Popover
      className="typed-sum"
      aria-label={say.total}
      finalFocus={finalFocus ?? (() => anchor)}
      {...{ anchor, onClose }}
    >
      <form
        className="stack gap-2 compact"
        onSubmit={(event) => {
          event.preventDefault()
          if (amountWords(typed, words, sum) === null) return setRefused(true)
          onCount(words)
        }}
      >
        <label className="field">
          {say.total}
          <input
            aria-describedby={id}
            placeholder={answerWords[typed.plan.lang].totalExample}
            autoComplete="off"
            enterKeyHint="done"
            value={words}
            onChange={({ target }) => {
              setWords(target.value)
              setRefused(false)
            }}
          />
        </label>
        <SumReading
          {...{ id, words }}
          unit={sum.amount.unit}
          obstacle={isRefused ? { reason: 'needsAmount' } : null}
        />
        <div className="row between nowrap">
          <small className="soft">{say.totalHint}</small>
          <Button small type="submit" variant="primary">
            {say.count}
          </Button>
        </div>
      </form>
    </Popover>
  )
}
