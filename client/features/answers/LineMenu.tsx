import { type ReactNode, useState } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { sectionSums } from '#shared/writing/costs/sectionSums.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuSeparator } from '../../ui/Menu.tsx'
import { AnswerMenu, type AnswerProps } from './AnswerMenu.tsx'
import { giveAnswer, type Unanswered } from './giveAnswer.ts'
import { LineItems, SumItems } from './LineItems.tsx'
import {
  type LineAnswer,
  lineOperations,
  offersCost,
  sectionSubject,
  lineAnswerOf,
  type AnswerSubject,
  sumsInLine,
} from './lines.ts'
import { answerWords } from './messages.ts'
import { SectionSumsDialog } from './SectionSumsDialog.tsx'
import { SumMenu } from './SumMenu.tsx'
import { figureIn, showSum } from './sums.ts'

type Props = AnswerProps & {
  /** The text in which she chose the `subject`. */
  typed: TypedPlanState
  subject: AnswerSubject
  /** More items. They change only words, so a suggestion has them too. */
  children?: ReactNode
}

/** Says what some words of the text are, as one undo step. It is open while it is mounted. */
export function LineMenu({ typed, subject, children, ...props }: Props): ReactNode {
  const words = useMessages(answerWords)
  const [step, setStep] = useState<'menu' | 'section' | Sum>('menu')
  const [unanswered, setUnanswered] = useState<Unanswered | null>(null)
  const line = subject.lines.length === 1 ? subject.lines[0] : undefined
  const section = line && subject.scope === 'line' ? sectionSubject(typed, line.name.block) : null
  const heading = line && section ? sectionSums(typed, line.name.block)?.heading : undefined

  if (typeof step === 'object') return <SumMenu {...props} sum={step} />
  if (step === 'section' && heading) return <SectionSumsDialog {...props} {...{ typed, heading }} />

  const answer = (own: AnswerSubject, as: LineAnswer): void => {
    const blocks = own.lines.map(({ name }) => name.block)
    const refusal = giveAnswer(props.editor, typed, blocks, lineOperations(typed, own, as))
    if (refusal !== null) return setUnanswered(refusal)
    props.onAnswered?.()
    props.onClose()
  }
  const items = (own: AnswerSubject): ReactNode => (
    <LineItems
      label={own.scope === 'lines' ? words.theseLines(own.lines.length) : words.scopes[own.scope]}
      state={lineAnswerOf(typed, own)}
      offersCost={offersCost(typed, own)}
      onAnswer={(as) => answer(own, as)}
    />
  )
  const sums = line ? sumsInLine(typed, line).map((one) => showSum(typed, one)) : []
  const figure = line && sums.length === 0 && subject.scope === 'words' ? figureIn(typed, line.name) : null
  if (typed.isWordsOnly)
    return (
      <AnswerMenu {...props} label={words.lineMenu} unanswered={null}>
        <MenuItem onClick={props.onClose}>{words.notSuggestible}</MenuItem>
        {children}
      </AnswerMenu>
    )
  return (
    <AnswerMenu {...props} label={words.lineMenu} unanswered={unanswered}>
      {items(subject)}
      {children}
      <SumItems sums={figure ? [figure] : sums} onOpen={setStep} />
      {section && (
        <>
          <MenuSeparator />
          {items(section)}
          {heading && <MenuItem onClick={() => setStep('section')}>{words.sectionSums}</MenuItem>}
        </>
      )}
    </AnswerMenu>
  )
}
