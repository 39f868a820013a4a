import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import type { Editor } from '@tiptap/core'
import { type ComponentProps, type KeyboardEvent, lazy, memo, Suspense, useId, useState } from 'react'
import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Count } from './Count.tsx'
import { useFindings, useOpenCounts } from './OpenIssues.tsx'
import { DRAWERS, type Panel } from './views.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { Loading } from '../../ui/Loading.tsx'
import { useMe } from '../../ui/useMe.ts'

const CheckPanel = lazy(
  prefetch(async () => ({
    default: memo((await import('../../features/check/CheckPanel.tsx')).CheckPanel),
  })),
)
const CommentsPanel = lazy(
  prefetch(async () => ({
    default: (await import('../../features/comments/CommentsPanel.tsx')).CommentsPanel,
  })),
)
const GoalsPanel = lazy(
  prefetch(async () => ({
    default: memo((await import('../../features/goals/GoalsPanel.tsx')).GoalsPanel),
  })),
)
const HistoryPanel = lazy(
  prefetch(async () => ({
    default: (await import('../../features/history/HistoryPanel.tsx')).HistoryPanel,
  })),
)
const MonthsPanel = lazy(
  prefetch(async () => ({
    default: memo((await import('../../features/months/MonthsPanel.tsx')).MonthsPanel),
  })),
)

type SidePanelProps = {
  session: PlanSession
  editor: Editor | null
  editable: boolean
  commenting: Commenting
  /** Whether the drawer is open. A wide screen always shows the panel. */
  isOpen: boolean
  panel: Panel
  /** Those that this person may see. */
  panels: readonly Panel[]
  onPanel: (panel: Panel) => void
  onGo: (block: BlockId) => void
  /** To settle the unsure places one by one was asked for from elsewhere. */
  isWalkAsked: boolean
  onWalkAsked: () => void
  /** Shows the text where the panel covers it; says whether it did. */
  onText: () => boolean
}

/** Goals, months, comments, history and the check, one at a time, each tab with what is open in it. */
export function SidePanel(props: SidePanelProps) {
  const { panel, panels, onPanel } = props
  const words = useMessages(planWords)
  const id = useId()
  const { counts, hasUnread } = useOpenCounts()
  const isVisible = !useMediaQuery(DRAWERS, { noSsr: true }) || props.isOpen
  // Once shown, it stays mounted to keep its state.
  const [wasVisible, setWasVisible] = useState(isVisible)
  if (isVisible && !wasVisible) setWasVisible(true)

  const turn = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key]
    if (step === undefined) return
    event.preventDefault()
    const next = panels[(panels.indexOf(panel) + step + panels.length) % panels.length] ?? panel
    onPanel(next)
    document.getElementById(`${id}-${next}`)?.focus()
  }

  return (
    <>
      <div className="plan-tabs" role="tablist" aria-label={words.panels} onKeyDown={turn}>
        {panels.map((name) => (
          <button
            key={name}
            id={`${id}-${name}`}
            type="button"
            role="tab"
            aria-selected={panel === name}
            aria-controls={`${id}-body`}
            tabIndex={panel === name ? 0 : -1}
            onClick={() => onPanel(name)}
          >
            {words[name]}
            <Count of={counts[name]} hasUnread={name === 'comments' && hasUnread} />
          </button>
        ))}
      </div>
      <div id={`${id}-body`} role="tabpanel" aria-labelledby={`${id}-${panel}`}>
        {wasVisible && (
          <Suspense fallback={<Loading className="soft plan-loading" />}>
            <PanelBody {...props} isVisible={isVisible} />
          </Suspense>
        )}
      </div>
    </>
  )
}

function Check(props: Omit<ComponentProps<typeof CheckPanel>, 'findings' | 'user'>) {
  return <CheckPanel {...props} user={useMe().user.id} findings={useFindings()} />
}

function PanelBody(props: SidePanelProps & { isVisible: boolean }) {
  const { session, editor, editable, commenting, panel, isVisible, onGo, isWalkAsked, onWalkAsked, onText } =
    props
  // The check's walk continues over the text while its panel is closed.
  const typed = useTypedPlan(editor, !isVisible && panel !== 'check')
  if (typed === null) return null
  const shared = { typed, editor, editable }
  switch (panel) {
    case 'check':
      return <Check {...shared} {...{ session, onGo, isWalkAsked, onWalkAsked, onText }} />
    case 'comments':
      return <CommentsPanel {...shared} session={session} commenting={commenting} onGo={onGo} />
    case 'goals':
      return <GoalsPanel {...shared} onGo={onGo} />
    case 'history':
      return <HistoryPanel {...shared} session={session} />
    case 'months':
      return <MonthsPanel {...shared} id={session.plan} onGo={onGo} />
  }
}
