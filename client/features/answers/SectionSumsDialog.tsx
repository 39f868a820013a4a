import { type ReactNode, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { type SectionSums, sectionSums } from '#shared/writing/costs/sectionSums.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import type { AnswerProps } from './AnswerMenu.tsx'
import { giveAnswer, blocksOfLine, textOfBlockId, type Unanswered } from './giveAnswer.ts'
import { answerWords } from './messages.ts'
import { findSum, sumKey } from './sums.ts'
import './answers.css'

type Props = AnswerProps & { typed: TypedPlanState; heading: BlockId }

/** The characters that are shown on each side of a sum. */
const CONTEXT = 40

/** A sum among the words of its line or row. */
function SumWords({ typed, sum }: { typed: TypedPlanState; sum: Sum }): ReactNode {
  const line = blocksOfLine(typed, sum.block).filter(({ text }) => text !== '')
  const own = line.findIndex(({ id }) => id === sum.block)
  const text = line.map((block) => block.text).join(' | ')
  const start = line.slice(0, own).reduce((at, block) => at + block.text.length + ' | '.length, sum.start)
  const [from, end] = [Math.max(0, start - CONTEXT), start + sum.quote.length]
  return (
    <span lang={usePlanLang()}>
      {from > 0 && '…'}
      {text.slice(from, start)}
      <b>{sum.quote}</b>
      {text.slice(end, end + CONTEXT)}
      {end + CONTEXT < text.length && '…'}
    </span>
  )
}

const sumsIn = (typed: TypedPlanState, heading: BlockId): SectionSums['sums'] =>
  sectionSums(typed, heading)?.sums ?? []

/** Says which sums of a section count, as one undo step. */
export function SectionSumsDialog({ editor, heading, onAnswered, ...props }: Props): ReactNode {
  const { anchor, finalFocus, onClose } = props
  const words = useMessages(answerWords)
  const { list } = useMessages(readingWords)
  const [typed, setTyped] = useState(props.typed)
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map())
  const [unanswered, setUnanswered] = useState<Unanswered | null>(null)
  const sums = sumsIn(typed, heading).map(({ sum, isTicked }) => {
    const shown = findSum(typed, sum)
    const needsTotal = shown?.form !== 'whole' && shown?.state !== 'cost'
    return { sum, needsTotal, isTicked: !needsTotal && (ticks.get(sumKey(sum)) ?? isTicked) }
  })
  const counted = sums.flatMap(({ sum, isTicked }) => (isTicked ? sum : []))
  const amounts = counted.map(({ amount }) => amount)
  // What a rate comes to depends on its row.
  const total = amounts.some(({ per }) => per !== undefined) ? '' : list(sumsByCurrency(amounts).map(sumText))

  const answer = (): void => {
    const now = typedPlanOf(editor.state) ?? typed
    const blocks = sums.map(({ sum }) => sum.block)
    // A sum that she has not seen would be left out with the unticked ones.
    const isSeen = sumsIn(now, heading).every(({ sum }) =>
      sums.some((one) => sumKey(one.sum) === sumKey(sum)),
    )
    const refusal = isSeen
      ? giveAnswer(editor, typed, blocks, [{ type: 'sectionSums', heading, counted }])
      : 'edited'
    if (refusal === null) {
      onAnswered?.()
      return onClose()
    }
    setUnanswered(refusal)
    setTyped(now)
  }
  return (
    <Dialog
      className="section-sums"
      title={words.sectionTitle(textOfBlockId(typed, heading))}
      description={words.sectionHint}
      action={
        <Button variant="primary" disabled={sums.length === 0} onClick={answer}>
          {words.countTicked}
        </Button>
      }
      finalFocus={finalFocus ?? (() => anchor)}
      onClose={onClose}
    >
      {sums.map(({ sum, isTicked, needsTotal }) => (
        <Checkbox
          key={sumKey(sum)}
          checked={isTicked}
          disabled={needsTotal}
          label={
            <span>
              <SumWords {...{ typed, sum }} />{' '}
              {needsTotal && <small className="soft">{words.needsTotal}</small>}
            </span>
          }
          onChange={(isOn) => setTicks(new Map(ticks).set(sumKey(sum), isOn))}
        />
      ))}
      <p className="strong" role="status">
        {words.ticked(counted.length, total)}
      </p>
      {unanswered && (
        <p className="note tone-warn" role="alert">
          {words[unanswered]}
        </p>
      )}
    </Dialog>
  )
}
