import { useEffect, useEffectEvent } from 'react'
import { useSearch } from 'wouter'
import { StepName, stepsOf } from '#shared/record/standing.ts'
import { navigate } from '../../lib/router.ts'
import { publicityStep, STEPS } from './steps.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import type { PlanStanding } from './useStanding.ts'

/** Returns the function that starts a step: it opens a dialog, a panel or another page. */
export function useStartStep(screen: PlanScreen, { amendment }: PlanStanding): (step: StepName) => void {
  return (step) => {
    const { run, dialog } = STEPS[step]
    run?.(screen, amendment)
    if (dialog) screen.setStep(step)
  }
}

/** Follows `?step=NAME`, as soon as this person is offered that step, and `?panel=NAME`. */
export function useAddressRequest(
  { panels, showPanel }: PlanScreen,
  { standing }: PlanStanding,
  start: (step: StepName) => void,
): void {
  const query = new URLSearchParams(useSearch())
  const asked = StepName.safeParse(query.get('step')).data
  // The steps of 公示 open one dialog, so an address that names one serves whoever is offered another.
  const isAsked = (one: StepName): boolean =>
    one === asked || (asked !== undefined && STEPS[asked] === publicityStep && STEPS[one] === publicityStep)
  // A link must not declare anything in its reader's name.
  const step = standing === null || asked === 'agree' ? undefined : stepsOf(standing).find(isAsked)
  const panel = panels.find((one) => one === query.get('panel'))
  const startRequested = useEffectEvent((): void => {
    // A reload or 后退 must not start it again.
    navigate(location.pathname + location.hash, { replace: true })
    if (panel !== undefined) showPanel(panel)
    if (step !== undefined) start(step)
  })
  useEffect(() => {
    if (step !== undefined || panel !== undefined) startRequested()
  }, [step, panel])
}
