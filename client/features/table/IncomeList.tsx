import { type ReactNode, useId } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { totalIncome } from '#shared/reading/budget/remainder.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { sumText } from '../fieldEditor/readingText.ts'
import { moneyWords } from './moneyMessages.ts'
import { taskTableOfState } from './rows.ts'
import './incomeList.css'

type Props = { typed: TypedPlanState; onGo: (block: BlockId) => void }

/** The income below the rows, apart from their column of spending. Each line leads to its words. */
export function IncomeList({ typed, onGo }: Props): ReactNode {
  const words = useMessages(moneyWords)
  const { list } = useMessages(readingWords)
  const lang = usePlanLang()
  const id = useId()
  const table = taskTableOfState(typed)
  const { shown, moreButton } = usePaged(table.income)
  if (shown.length === 0) return null
  return (
    <section className="task-income" aria-labelledby={id}>
      <header>
        <h2 id={id}>{words.income}</h2>
        <b>{list(totalIncome(table).map(sumText))}</b>
      </header>
      <ul className="list">
        {shown.map(({ block, start, title, quote, amount }) => (
          <li key={`${block} ${start}`}>
            <Button variant="bare" lang={lang} onClick={() => onGo(block)}>
              {title || quote}
            </Button>
            <span>{sumText(amount)}</span>
          </li>
        ))}
      </ul>
      {moreButton}
    </section>
  )
}
