import { memo, useEffect, useLayoutEffect } from 'react'
import { isPageReady, prefetch } from '../../lib/prefetch.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { TextSession } from '../../sync/session/sessionManager.ts'
import { useLazyModule } from '../../ui/lazyComponent.tsx'
import { useFullSession } from './useFullSession.ts'
import { type PlanScreen, type ShellState, usePlanScreen } from './usePlanScreen.ts'
import { useLeftLines } from './useLeftLines.ts'

export { IssueCounter } from './IssueCounter.ts'

const loadControls = prefetch(() => import('./PlanControls.tsx'))

/** What the plan's shell gets in the steps after the editor. */
export type Loaded = {
  screen: PlanScreen | undefined
  controls: Awaited<ReturnType<typeof loadControls>> | null | undefined
}

type Props = ShellState & { onChange: (loaded: Loaded) => void }

function Screen({ session, onChange, ...shell }: Props & { session: PlanSession }): null {
  const screen = usePlanScreen(session, shell)
  useLeftLines(screen)
  const controls = useLazyModule(loadControls)
  useLayoutEffect(() => onChange({ screen, controls }), [screen, controls, onChange])
  useEffect(() => {
    if (controls !== null) isPageReady.set(true)
  }, [controls])
  return null
}

/**
 * Opens the record and hands the screen's state to the shell. It is beside the editor, which a new ancestor would
 * remount. Memoized, so that the render it causes does not come back to it.
 */
export const PlanRecordLoader = memo(function PlanRecordLoader({
  text,
  ...props
}: Props & { text: TextSession }) {
  const session = useFullSession(text)
  return session?.doc === text.doc && <Screen {...props} session={session} />
})
