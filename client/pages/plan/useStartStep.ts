import { useEffect, useEffectEvent } from 'react'
import { useSearch } from 'wouter'
import { StepName, stepsOf } from '#shared/record/standing.ts'
import { beginComment } from '../../features/consultation/beginComment.ts'
import { navigate } from '../../lib/router.ts'
import type { PlanScreen } from './usePlanScreen.ts'
import type { PlanStanding } from './useStanding.ts'
import { tabAddress } from './views.ts'

/** Returns the function that starts a step: it opens a dialog, a panel or another page. */
export function useStartStep(screen: PlanScreen, { amendment }: PlanStanding): (step: StepName) => void {
  const { plan } = screen.session
  return (step) => {
    switch (step) {
      case 'import':
        return screen.setDialog('import')
      case 'comment':
        screen.showPanel('comments')
        return beginComment(screen.commenting)
      case 'agree':
        return void screen.session.journal.submit({ kind: 'consultation-no-comment' }).catch(screen.setError)
      case 'answer':
        return screen.commenting.answer()
      case 'materials':
      case 'progress':
        return navigate(tabAddress(plan, step))
      case 'meeting':
        return navigate(`/plan/${plan}/meeting`)
      case 'amendment':
      case 'newDraft':
        return navigate(tabAddress(amendment ?? plan, 'text'))
      case 'nextYear':
        return screen.reuse.actions[0]?.run()
      case 'submit':
      case 'record':
        // The last look reads and corrects the text, and opens a panel where one is needed.
        screen.showText()
        screen.closePanel()
        screen.commenting.active.set(null)
    }
    screen.setStep(step)
  }
}

/** They open one dialog, so an address that names one serves whoever is offered another. */
const PUBLICITY: readonly StepName[] = ['publish', 'notice', 'objections', 'object']

/** Follows `?step=NAME`, as soon as this person is offered that step, and `?panel=NAME`. */
export function useAddressRequest(
  { panels, showPanel }: PlanScreen,
  { standing }: PlanStanding,
  start: (step: StepName) => void,
): void {
  const query = new URLSearchParams(useSearch())
  const asked = StepName.safeParse(query.get('step')).data
  const accepted = asked !== undefined && PUBLICITY.includes(asked) ? PUBLICITY : [asked]
  // A link must not declare anything in its reader's name.
  const step =
    standing === null || asked === 'agree'
      ? undefined
      : stepsOf(standing).find((one) => accepted.includes(one))
  const panel = panels.find((one) => one === query.get('panel'))
  const follow = useEffectEvent((): void => {
    // A reload or 后退 must not start it again.
    navigate(location.pathname + location.hash, { replace: true })
    if (panel !== undefined) showPanel(panel)
    if (step !== undefined) start(step)
  })
  useEffect(() => {
    if (step !== undefined || panel !== undefined) follow()
  }, [step, panel])
}
