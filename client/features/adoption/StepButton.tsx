import { useMessages } from '../../i18n/messages.ts'
import { stepWords } from './messages/steps.ts'
import type { Step } from './steps.ts'
import { Button, type ButtonProps } from '../../ui/Button.tsx'

type Props = { step: Step; variant?: ButtonProps['variant']; onStep: (step: Step) => void }

export function StepButton({ step, variant = 'secondary', onStep }: Props) {
  const words = useMessages(stepWords)
  return (
    <Button variant={variant} aria-haspopup="dialog" onClick={() => onStep(step)}>
      {words[step]}
    </Button>
  )
}
