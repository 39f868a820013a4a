import type { ReactNode } from 'react'
import { ceilingOf } from '#shared/plan/plan.ts'
import type { FundsLeft } from '#shared/reading/budget/remainder.ts'
import './fundsMeter.css'

/** How much of the budget or the income is spent. The figures beside it say the same. */
export function FundsMeter({ remainder: { state, amount, funds } }: { remainder: FundsLeft }): ReactNode {
  const spent = state === 'left' ? 1 - amount.value / ceilingOf(funds) : 1
  return (
    <div className="task-meter" data-over={state !== 'left'}>
      <div style={{ width: `${spent * 100}%` }} />
    </div>
  )
}
