import { type ReactNode, useId, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { amountWords } from '#shared/writing/costs/costWords.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Popover } from '../../../ui/Popover.tsx'
import { moneyWords } from '../moneyMessages.ts'
import { SumReading } from '../SumReading.tsx'
import { reviewWords } from './messages.ts'

type Props = {
  typed: TypedPlanState
  sum: Sum
  anchor: HTMLElement
  onCount: (total: string) => void
  onClose: () => void
}

/** Asks what a rate, or a sum that was only partly read, comes to. */
export function TypedSumForm({ typed, sum, anchor, onCount, onClose }: Props): ReactNode {
  const say = useMessages(moneyWords)
  const { count } = useMessages(reviewWords)
  const id = useId()
  const [words, setWords] = useState('')
  const [isRefused, setRefused] = useState(false)
  return (
    <Popover
      className="task-popup"
      aria-label={say.wholeSum}
      finalFocus={() => anchor}
      {...{ anchor, onClose }}
    >
      <form
        className="stack gap-2 compact"
        onSubmit={(event) => {
          event.preventDefault()
          if (amountWords(typed, words, sum) === null) return setRefused(true)
          onClose()
          onCount(words)
        }}
      >
        <label className="field">
          {say.wholeSum}
          <input
            aria-describedby={id}
            placeholder={moneyWords[typed.plan.lang].examples.budget}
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
          <small className="soft">{say.wholeSumHint}</small>
          <Button small type="submit" variant="primary">
            {count}
          </Button>
        </div>
      </form>
    </Popover>
  )
}
