import { useMessages } from '../../i18n/messages.ts'
import { stepWords } from './messages/steps.ts'
import type { Step } from './steps.ts'

type Props = { step: Step; className?: string; onStep: (step: Step) => void }

export function StepButton({ step, className = 'plain', onStep }: Props) {
  const words = useMessages(stepWords)
  return (
    <button type="button" className={className} aria-haspopup="dialog" onClick={() => onStep(step)}>
      {words[step]}
    </button>
  )
}
