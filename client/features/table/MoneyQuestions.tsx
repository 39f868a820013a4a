/** What the total depends on and only the author knows. The answers are decisions, so 建议模式 cannot give them. */
import { useState } from 'react'
import { flushSync } from 'react-dom'
import type { Amount } from '#shared/plan/plan.ts'
import { covers, sumsByCurrency } from '#shared/reading/reader/sums.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { runOperations } from '../../editor/commands/write.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import type { GridContext } from './gridContext.ts'
import { moneyWords } from './moneyMessages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { RepeatedCostsDialog } from './RepeatedCostsDialog.tsx'
import { taskTableOfState } from './rows.ts'

/** Null for those who cannot decide. */
type Decide = ((operation: Operation) => void) | null

type CombinationProps = { table: TaskTable; decide: Decide; note: string; onFindRepeats: () => void }

function Combination({ table, decide, note, onFindRepeats }: CombinationProps) {
  const words = useMessages(moneyWords)
  const { list } = useMessages(readingWords)
  const [isChanging, setChanging] = useState(false)
  const { combination } = table
  const entries = table.rows.flatMap(({ cost }) => cost ?? [])
  const costs = table.costs.map(({ amount }) => amount)
  if (entries.length === 0 || costs.length === 0) return null
  const text = (amounts: readonly Amount[]): string => list(sumsByCurrency(amounts).map(sumText))
  const canInclude = covers(costs, entries)
  if (combination !== 'undecided' && !(isChanging && decide))
    return (
      <p className="soft task-money">
        {words[combination](text(entries), text(costs))}{' '}
        {decide && canInclude && (
          <Button variant="link" onClick={() => setChanging(true)}>
            {words.changeAnswer}
          </Button>
        )}
      </p>
    )
  const answer = (includes: boolean, name: string) =>
    decide && (
      <Button
        small
        autoFocus={isChanging && includes === (combination === 'included')}
        onClick={() => {
          setChanging(false)
          decide({ type: 'costsInclude', entries: includes })
        }}
      >
        {name}
      </Button>
    )
  return (
    <div className="row note tone-warn task-money">
      <p>
        {words[canInclude ? 'question' : 'cannotInclude'](text(entries), text(costs))} {note}
      </p>
      {canInclude && answer(true, words.include(text(costs)))}
      {answer(false, words[canInclude ? 'add' : 'noRepeats'](text([...entries, ...costs])))}
      {decide && !canInclude && (
        <Button small aria-haspopup="dialog" onClick={onFindRepeats}>
          {words.findRepeats}
        </Button>
      )}
    </div>
  )
}

export function MoneyQuestions({ editor, typed, selection }: GridContext) {
  const words = useMessages(moneyWords)
  const table = taskTableOfState(typed)
  const note = editor && typed.isWordsOnly ? words.forWriters : ''
  const [isChoosing, setChoosing] = useState(false)
  const decide: Decide =
    editor && !typed.isWordsOnly
      ? (operation) => {
          runOperations(editor, [operation])
          planStoreOf(editor).flush()
          // The pressed button goes away.
          selection.refocus()
        }
      : null
  if (isChoosing && decide === null) setChoosing(false)
  return (
    <>
      <Combination {...{ table, decide, note }} onFindRepeats={() => setChoosing(true)} />
      {isChoosing && editor && (
        <RepeatedCostsDialog
          {...{ editor, typed }}
          onAnswered={() => {
            flushSync(() => setChoosing(false))
            selection.refocus()
          }}
          onClose={() => setChoosing(false)}
        />
      )}
    </>
  )
}
