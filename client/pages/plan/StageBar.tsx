import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import { ChevronDown } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { type Standing, type StepName, stepsOf } from '#shared/record/standing.ts'
import { AmendmentButton } from '../../features/adoption/amendment/AmendmentButton.tsx'
import { stepLabel } from '../../features/stage/describe.ts'
import { stageWords } from '../../features/stage/messages.ts'
import { StageSteps } from '../../features/stage/StageSteps.tsx'
import { useLanguage } from '../../i18n/language.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { StageStatus } from './StageStatus.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import type { PlanStanding } from './useStanding.ts'
import './stageBar.css'

type Props = Pick<PlanStanding, 'original'> & {
  screen: PlanScreen
  standing: Standing
  onStep: (step: StepName) => void
}

/** A step often removes the button that started it. The focus then goes to the next one. */
function useFocusAfterStep(isStepOpen: boolean) {
  const actions = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!isStepOpen) return undefined
    const area = actions.current
    return () => {
      requestAnimationFrame(() => {
        if (document.activeElement === document.body) area?.querySelector<HTMLElement>('.primary')?.focus()
      })
    }
  }, [isStepOpen])
  return actions
}

/** Where the plan is, one line of status, and this person's next step. */
export function StageBar({ screen, standing, original, onStep }: Props) {
  const language = useLanguage()
  const words = stageWords[language]
  const { tab, session } = screen
  const isNarrow = useMediaQuery('(max-width: 999px)', { noSsr: true })
  const actions = useFocusAfterStep(screen.step !== null)
  const label = (step: StepName): string => stepLabel(step, standing, screen.name, language)
  const { next } = standing
  // A step that opens a tab has no button on that tab, and `record` is a choice in the form of `submit`.
  const others = stepsOf(standing).filter((step) => step !== next && step !== tab && step !== 'record')
  const beside = others
    .filter((step) => step === 'meeting' || standing.beside.includes(step))
    .slice(0, isNarrow ? 1 : undefined)
  const inMenu = others.filter((step) => !beside.includes(step))
  return (
    <section
      className="plan-stage stage-bar"
      aria-label={words.bar}
      data-crowded={beside.length + (original ? 1 : 0) > 2}
    >
      <StageSteps standing={standing} />
      <div className="stage-status">
        <StageStatus session={session} standing={standing} />
        {original && <AmendmentButton original={original} doc={session.doc} />}
      </div>
      <div ref={actions} className="stage-actions">
        {beside.map((step) => (
          <Button key={step} variant="quiet" onClick={() => onStep(step)}>
            {label(step)}
          </Button>
        ))}
        {next !== null && next !== tab && (
          <Button variant="primary" onClick={() => onStep(next)}>
            {label(next)}
          </Button>
        )}
        {inMenu.length > 0 && (
          <Menu
            trigger={
              <Button variant="icon" aria-label={words.moreSteps} title={words.moreSteps}>
                <ChevronDown size={18} aria-hidden />
              </Button>
            }
          >
            {inMenu.map((step) => (
              <MenuItem key={step} onClick={() => onStep(step)}>
                {label(step)}
              </MenuItem>
            ))}
          </Menu>
        )}
      </div>
    </section>
  )
}
