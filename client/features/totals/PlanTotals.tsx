import type { Editor } from '@tiptap/core'
import { type ReactNode, useRef } from 'react'
import { planRange } from '#shared/plan/calendar/spans.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { combinationQuestions } from '#shared/questions/combination.ts'
import { type FundsLeft, whatIsLeft, totalIncome } from '#shared/reading/budget/remainder.ts'
import { uncountedSums } from '#shared/reading/budget/total.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'
import { planStoreOf, usePlanSelector } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { sumText } from '../fieldEditor/readingText.ts'
import { FundsMeter } from '../table/FundsMeter.tsx'
import { PlanPeriod } from '../table/PlanPeriod.tsx'
import { taskTableOfState } from '../table/rows.ts'
import { useFrozenReading } from '../table/useFrozenReading.ts'
import { totalsWords } from './messages.ts'
import './planTotals.css'

type Figures = {
  spending: Amount[]
  income: Amount[]
  stated: Amount | null
  remainder: FundsLeft | null
  /** Until the switch has an answer, `spending` is the tasks' alone and the costs stay apart. `block` is above it. */
  apart: { costs: Amount[]; block: BlockId } | undefined
  /** The block of each figure that is not counted. */
  uncounted: BlockId[]
}

const figuresOf = memoizeWeak((typed: TypedPlanState): Figures => {
  const table = taskTableOfState(typed)
  const [question] = combinationQuestions(table)
  const uncounted = [...table.rows.filter(({ leftOut }) => leftOut !== null), ...uncountedSums(typed.plan)]
  return {
    spending: table.totals,
    income: totalIncome(table),
    stated: table.stated,
    remainder: whatIsLeft(table),
    apart: question && {
      costs: sumsByCurrency(table.costs.map(({ amount }) => amount)),
      block: question.block,
    },
    uncounted: uncounted.map(({ block }) => block),
  }
})

/** The first of these blocks below a position, or else the first in the text. */
function blockBelow(editor: Editor, blocks: readonly BlockId[], from: number): BlockId | undefined {
  const placed = [...new Set(blocks)]
    .map((block) => ({ block, position: positionOf(editor, block) ?? Infinity }))
    .sort((a, b) => a.position - b.position)
  return (placed.find(({ position }) => position > from) ?? placed[0])?.block
}

type FigureProps = { name: string; isMain?: boolean; isOver?: boolean; children: ReactNode }

const Figure = ({ name, isMain = false, isOver = false, children }: FigureProps): ReactNode => (
  <p className="plan-figure" data-main={isMain}>
    {name} <b className={isOver ? 'text-bad' : undefined}>{children}</b>
  </p>
)

type Props = { editor: Editor; editable: boolean; onGo: (block: BlockId) => void }

function Totals({ editor, editable, typed, onGo }: Props & { typed: TypedPlanState }): ReactNode {
  const words = useMessages(totalsWords)
  const { list } = useMessages(readingWords)
  const visited = useRef<BlockId | undefined>(undefined)
  const { spending, income, stated, remainder, apart, uncounted } = figuresOf(typed)
  const hasIncome = income.length > 0
  const unit = (stated ?? income[0])?.unit
  const nothing: Amount[] = unit === undefined ? [] : [{ comparator: '=', value: 0, valueMax: null, unit }]
  const spent = list((spending.length > 0 ? spending : nothing).map(sumText))
  const isEmpty = spent === '' && uncounted.length === 0
  const goToUncounted = (): void => {
    // A read-only text has no cursor to go on from.
    const last = visited.current && positionOf(editor, visited.current)
    visited.current = blockBelow(editor, uncounted, editable ? editor.state.selection.from : (last ?? -1))
    if (visited.current) onGo(visited.current)
  }
  return (
    <section className="plan-totals" aria-label={words.title} data-empty={isEmpty} data-income={hasIncome}>
      <PlanPeriod editor={editable ? editor : null} typed={typed} />
      {isEmpty && <p>{editable ? words.none : words.noneToRead}</p>}
      {hasIncome && <Figure name={words.income}>{list(income.map(sumText))}</Figure>}
      {apart ? (
        <>
          <Figure name={words.tasks}>{spent}</Figure>
          <Figure name={words.costs}>{list(apart.costs.map(sumText))}</Figure>
        </>
      ) : (
        spent !== '' && (
          <Figure name={hasIncome ? words.spending : words.planned} isMain={!hasIncome}>
            {spent}
          </Figure>
        )
      )}
      {remainder && <FundsMeter remainder={remainder} />}
      {stated && <Figure name={words.stated}>{sumText(stated)}</Figure>}
      {remainder && (
        <Figure
          name={words.remainder[remainder.state]}
          isMain={hasIncome}
          isOver={remainder.state !== 'left'}
        >
          {sumText(remainder.amount)}
        </Figure>
      )}
      {apart && (
        <Button variant="link" onClick={() => onGo(apart.block)}>
          {words.noTotal}
        </Button>
      )}
      {uncounted.length > 0 && (
        <Button variant="link" onClick={goToUncounted}>
          {words.uncounted(uncounted.length)}
        </Button>
      )}
    </section>
  )
}

type Frozen = { session: PlanSession; round: Round }

function FrozenTotals({
  session,
  round,
  typed,
  ...props
}: Props & Frozen & { typed: TypedPlanState }): ReactNode {
  return <Totals {...props} typed={useFrozenReading(session, round, typed)} />
}

/** The period, the total and what is left: a card under the outline, or a strip below the text. A summary has none. */
export function PlanTotals({ frozen, ...props }: Props & { frozen?: Frozen | null }): ReactNode {
  // The plan is new after each word; its figures rarely are.
  usePlanSelector(props.editor, (typed) =>
    JSON.stringify([typed.front.summary, planRange(typed.plan), figuresOf(typed)]),
  )
  const typed = planStoreOf(props.editor).get()
  if (typed === null || typed.front.summary) return null
  return frozen ? <FrozenTotals {...props} {...frozen} typed={typed} /> : <Totals {...props} typed={typed} />
}
