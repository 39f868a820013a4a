import type { Editor } from '@tiptap/core'
import { type ReactNode, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { withoutRepeats } from '#shared/questions/combination.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { giveAnswer, type Unanswered } from '../answers/giveAnswer.ts'
import { answerWords } from '../answers/messages.ts'
import { sumKey } from '../answers/sums.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { moneyWords } from './moneyMessages.ts'
import { taskTableOfState } from './rows.ts'

type Props = { editor: Editor; typed: TypedPlanState; onAnswered: () => void; onClose: () => void }

/** Asks which costs repeat the budget of a row. They stay in the text, and are not counted again. */
export function RepeatedCostsDialog({ editor, typed, onAnswered, onClose }: Props): ReactNode {
  const words = useMessages(moneyWords)
  const refusals = useMessages(answerWords)
  const { list } = useMessages(readingWords)
  const lang = usePlanLang()
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map())
  const [unanswered, setUnanswered] = useState<Unanswered | null>(null)
  const { rows, costs } = taskTableOfState(typed)
  const isTicked = (sum: Sum): boolean => ticks.get(sumKey(sum)) === true
  const repeats = costs.filter(isTicked)
  const counted = [
    ...rows.flatMap(({ cost }) => cost ?? []),
    ...costs.flatMap((sum) => (isTicked(sum) ? [] : sum.amount)),
  ]
  const answer = (): void => {
    const blocks = repeats.map(({ block }) => block)
    const refusal = giveAnswer(editor, typed, blocks, withoutRepeats(repeats))
    if (refusal === null) onAnswered()
    else setUnanswered(refusal)
  }
  return (
    <Dialog
      title={words.repeatsTitle}
      description={words.repeatsHint}
      action={
        <Button variant="primary" disabled={repeats.length === 0} onClick={answer}>
          {words.countOnce}
        </Button>
      }
      onClose={onClose}
    >
      {costs.map((sum) => (
        <Checkbox
          key={sumKey(sum)}
          checked={isTicked(sum)}
          label={
            <span>
              <span lang={lang}>{sum.title}</span> <b>{sumText(sum.amount)}</b>
            </span>
          }
          onChange={(isOn) => setTicks(new Map(ticks).set(sumKey(sum), isOn))}
        />
      ))}
      <p className="strong" role="status">
        {words.inAll(list(sumsByCurrency(counted).map(sumText)))}
      </p>
      {unanswered && (
        <p className="note tone-warn" role="alert">
          {refusals[unanswered]}
        </p>
      )}
    </Dialog>
  )
}
