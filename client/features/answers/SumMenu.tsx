import { type ReactNode, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { sectionSums } from '#shared/writing/costs/sectionSums.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuRadioGroup, MenuSeparator } from '../../ui/Menu.tsx'
import { sumText } from '../fieldEditor/readingText.ts'
import { AnswerMenu, type AnswerProps } from './AnswerMenu.tsx'
import { giveAnswer, type Unanswered } from './giveAnswer.ts'
import { answerWords } from './messages.ts'
import { questionPrompt } from './questionPrompt.ts'
import { SectionSumsDialog } from './SectionSumsDialog.tsx'
import { sumAnswersFor, findSum, type SumAnswer, sumOperation } from './sums.ts'
import { TypedSumForm } from './TypedSumForm.tsx'

type Props = AnswerProps & {
  /** A sum of the typed plan, or a figure that the reader took for none. */
  sum: Sum
}

/** Says what a sum is, as one undo step. It is open while it is mounted, and includes the forms that it leads to. */
export function SumMenu({ sum, ...props }: Props): ReactNode {
  const { editor, onAnswered, onClose } = props
  const words = useMessages(answerWords)
  const [typed] = useState(() => typedPlanOf(editor.state))
  const [shown] = useState(() => typed && findSum(typed, sum))
  const [questions] = useState(() => (typed ? openQuestions(typed) : []))
  const [step, setStep] = useState<'menu' | 'total' | 'section'>('menu')
  const [unanswered, setUnanswered] = useState<Unanswered | null>(null)
  const label = words.sumMenu(sum.quote)
  if (!typed || !shown) return <AnswerMenu {...props} label={label} unanswered="edited" />

  const answer = (as: SumAnswer, total?: string): void => {
    const refusal = giveAnswer(editor, typed, [sum.block], [sumOperation(shown, as, total)])
    if (refusal === null) {
      onAnswered?.()
      return onClose()
    }
    setUnanswered(refusal)
    setStep('menu')
  }
  if (step === 'total')
    return (
      <TypedSumForm {...props} typed={typed} sum={shown.sum} onCount={(total) => answer('cost', total)} />
    )
  const section = sectionSums(typed, sum.block)
  if (step === 'section' && section)
    return <SectionSumsDialog {...props} typed={typed} heading={section.heading} />

  const { per: _per, ...once } = shown.sum.amount
  const labelOf = (as: SumAnswer): string => {
    if (as !== 'cost' && as !== 'income') return words.sums[as]
    const isRate = as === 'cost' && shown.form === 'rate' && shown.state !== 'cost'
    return isRate ? words.countOnce(sumText(once)) : words.countAs[as](sumText(once))
  }
  const group = (wanted: readonly SumAnswer[]): ReactNode => {
    const answers = sumAnswersFor(shown).filter((one) => wanted.includes(one))
    return (
      answers.length > 0 && (
        <MenuRadioGroup
          label={words.sumIs}
          options={answers.map((value) => ({ value, label: labelOf(value) }))}
          value={shown.state === 'undecided' ? null : shown.state}
          onChange={(as) => as && answer(as)}
        />
      )
    )
  }
  const question = questions.find(
    ({ kind, block, start }) => kind === 'sum' && block === shown.sum.block && start === shown.sum.start,
  )
  const reason = question && questionPrompt(question)
  const rarer = group(['stated', 'subtotal'])
  return (
    <AnswerMenu {...props} label={label} unanswered={typed.isWordsOnly ? 'notSuggestible' : unanswered}>
      <p className="menu-label" aria-hidden>
        {label}
      </p>
      {reason && <p className="menu-label menu-hint">{reason}</p>}
      {group(['cost', 'income'])}
      <MenuItem onClick={() => setStep('total')}>{words.enterTotal}</MenuItem>
      {group(['leftOut'])}
      {(rarer || section) && <MenuSeparator />}
      {rarer}
      {section && <MenuItem onClick={() => setStep('section')}>{words.sectionSums}</MenuItem>}
    </AnswerMenu>
  )
}
