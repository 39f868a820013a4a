import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import { type ComponentProps, useCallback, useState } from 'react'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { CheckPanel } from '../../features/check/CheckPanel.tsx'
import { GoalsPanel } from '../../features/goals/GoalsPanel.tsx'
import { HistoryPanel } from '../../features/history/HistoryPanel.tsx'
import { MonthsPanel } from '../../features/months/MonthsPanel.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Tabs } from '../../ui/Tabs.tsx'
import { Count } from './Count.tsx'
import { planWords } from './messages.ts'
import { useFindings, useOpenCounts } from './OpenIssues.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import { DRAWERS, hasDrawers } from './views.ts'

// Its pinyin table is as large as all other panels together.
const CommentsPanel = lazyComponent(
  prefetch(async () => ({
    default: (await import('../../features/comments/CommentsPanel.tsx')).CommentsPanel,
  })),
  () => <Loading className="soft plan-loading" />,
)

function Check({ screen, typed }: { screen: PlanScreen; typed: ComponentProps<typeof CheckPanel>['typed'] }) {
  const { session, editor, editable, goTo, walk, setView } = screen
  const { user } = useMe()
  const findings = useFindings()
  const uncoverText = useCallback((): boolean => {
    const isCovered = hasDrawers()
    if (isCovered) setView('text')
    return isCovered
  }, [setView])
  return (
    <CheckPanel
      {...{ session, editor, editable, typed, findings }}
      user={user.id}
      onGo={goTo}
      isWalkRequested={walk.isPending}
      onWalkRequestHandled={walk.done}
      revealText={uncoverText}
    />
  )
}

function PanelBody({ screen, isVisible }: { screen: PlanScreen; isVisible: boolean }) {
  const { session, editor, editable, commenting, panel, goTo } = screen
  // The check's walk continues over the text while its panel is closed.
  const typed = useTypedPlan(editor, !isVisible && panel !== 'check')
  if (typed === null) return null
  const shared = { typed, editor, editable }
  switch (panel) {
    case 'check':
      return <Check screen={screen} typed={typed} />
    case 'comments':
      return <CommentsPanel {...shared} session={session} commenting={commenting} onGo={goTo} />
    case 'goals':
      return <GoalsPanel {...shared} onGo={goTo} />
    case 'history':
      return <HistoryPanel {...shared} session={session} />
    case 'months':
      return <MonthsPanel {...shared} id={session.plan} onGo={goTo} />
  }
}

/** Goals, months, comments, history and the check, one at a time. */
export function SidePanel({ screen }: { screen: PlanScreen }) {
  const { panel, panels, showPanel } = screen
  const words = useMessages(planWords)

  const { counts, hasUnread } = useOpenCounts()
  const isVisible = !useMediaQuery(DRAWERS, { noSsr: true }) || screen.view === 'panel'
  // Once shown, it stays mounted to keep its state.
  const [wasVisible, setWasVisible] = useState(isVisible)
  if (isVisible && !wasVisible) setWasVisible(true)

  const tabs = panels.map((id) => ({
    id,
    label: (
      <>
        {words[id]}
        <Count of={counts[id]} hasUnread={id === 'comments' && hasUnread} />
      </>
    ),
    panel: wasVisible && <PanelBody screen={screen} isVisible={isVisible} />,
  }))

  return (
    <aside className="plan-panel" aria-label={words.panels}>
      <Tabs
        className="plan-tabs"
        aria-label={words.panels}
        activateOnFocus
        focusablePanel={false}
        tabs={tabs}
        value={panel}
        onChange={showPanel}
      />
    </aside>
  )
}
