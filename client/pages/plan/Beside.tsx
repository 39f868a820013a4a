import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import type { Editor } from '@tiptap/core'
import { useSyncExternalStore } from 'react'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { useObservable } from '../../lib/useObservable.ts'
import { lazyComponent, loadModule } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { MARGIN_BESIDE_PANEL, type PlanScreen } from './usePlanScreen.ts'

/** Where the margin fits (plan.css). A large phone on its side is wide enough, but too low. */
const WIDE_SCREEN_QUERY = 'print, (min-width: 940px) and (min-height: 450px)'

const load = () => import('../../features/comments/beside/CommentsBeside.tsx')
// Once loaded, its form takes the focus within the tap, as a phone needs to open its keyboard.
prefetch(() => loadModule(load))
const CommentsBeside = lazyComponent(load, function Waiting({ commenting, view }) {
  return useObservable(commenting.isSheetOpen) && view !== 'list' && <Loading className="toast" />
})

/** The cards beside the text. A plan without any pays nothing for them. */
export function Beside({ screen, editor }: { screen: PlanScreen; editor: Editor }) {
  const { session, commenting, editable, panel, goTo, showPanel } = screen
  const { state, drafts } = session.journal
  const hasThreads = useSyncExternalStore(state.subscribe, () => state.get().threads.byId.size > 0)
  const hasDrafts = useSyncExternalStore(drafts.subscribe, () => drafts.get().size > 0)
  const isNeeded = useObservable(session.conflicts).length > 0 || hasThreads || hasDrafts
  const typed = useTypedPlan(isNeeded ? editor : null)
  const fits = useMediaQuery(panel === null ? WIDE_SCREEN_QUERY : MARGIN_BESIDE_PANEL, { noSsr: true })
  if (typed === null) return null
  return (
    <CommentsBeside
      {...{ session, commenting, editor, editable, typed }}
      view={panel === 'comments' ? 'list' : fits ? 'margin' : panel === null ? 'sheet' : 'covered'}
      onGo={goTo}
      onList={() => showPanel('comments')}
    />
  )
}
