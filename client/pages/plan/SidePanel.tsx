import { X } from 'lucide-react'
import { useMemo, useState } from 'react'
import { mayComment } from '#shared/record/permissions.ts'
import { withNotes } from '#shared/text/withNotes.ts'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { findingsOf } from '../../editor/readings/reader.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { CheckPanel } from '../../features/check/CheckPanel.tsx'
import { contradictionsIn } from '../../features/check/contradictions.ts'
import { HistoryPanel } from '../../features/history/HistoryPanel.tsx'
import { LazyTaskTable } from '../../features/table/LazyTaskTable.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { HelpLink } from '../../ui/HelpLink.tsx'
import { lazyComponent, loadModule } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { usePlanRole } from '../../ui/usePlanRole.ts'
import { Button } from '../../ui/Button.tsx'
import { commonWords } from '../../i18n/common.ts'
import { planWords } from './messages.ts'
import type { PlanScreen } from './usePlanScreen.ts'
import { type Panel, tabAddress, TABS } from './views.ts'

/** The outline has a place of its own. */
type Shown = Exclude<Panel, 'outline'>

// Its pinyin table is as large as all other panels together.
const loadComments = async () => ({
  default: (await import('../../features/comments/CommentsPanel.tsx')).CommentsPanel,
})
// Once loaded, its form takes the focus within the tap, as a phone needs to open its keyboard.
prefetch(() => loadModule(loadComments))
const CommentsPanel = lazyComponent(loadComments, () => <Loading className="soft plan-loading" />)

function Check({ screen, typed }: { screen: PlanScreen; typed: TypedPlanState }) {
  const { session, editor, editable, goTo, goToTable, reportFindings } = screen
  const { user } = useMe()
  const members = useMemberNames(session.journal, editable)
  const findings = useMemo(
    () => [
      ...reportFindings,
      ...contradictionsIn(typed, members),
      ...withNotes(findingsOf(typed), session.doc, typed),
    ],
    [typed, members, reportFindings, session],
  )
  return (
    <CheckPanel
      {...{ session, editor, editable, typed, findings }}
      user={user.id}
      onGo={goTo}
      onGoToTable={goToTable}
    />
  )
}

/** 任务表, as a tab or as the panel beside the text. */
export function TaskTablePanel({ screen, isPage = false }: { screen: PlanScreen; isPage?: boolean }) {
  const { session, editor, editable, commenting, stage, isGone, isProjected, goTo } = screen
  const role = usePlanRole(session)
  return (
    editor !== null && (
      <LazyTaskTable
        {...{ session, editor, editable, isPage }}
        comments={{ commenting, isOpen: !isGone && mayComment(role, stage) }}
        yearPage={TABS.includes('year') && !isProjected ? tabAddress(session.plan, 'year') : undefined}
        onGo={goTo}
      />
    )
  )
}

function PanelBody({ screen, panel, isVisible }: { screen: PlanScreen; panel: Shown; isVisible: boolean }) {
  const { session, editor, editable, commenting, goTo } = screen
  const typed = useTypedPlan(editor, !isVisible)
  if (typed === null) return null
  switch (panel) {
    case 'check':
      return <Check screen={screen} typed={typed} />
    case 'comments':
      return (
        isVisible && (
          <CommentsPanel
            {...{ session, commenting, typed, editable }}
            isCompact={screen.tab === 'table'}
            onGo={goTo}
          />
        )
      )
    case 'table':
      return isVisible && <TaskTablePanel screen={screen} />
    case 'history':
      return <HistoryPanel {...{ session, typed, editor, editable }} />
  }
}

/** The open panel. After closing, the last one stays mounted to keep its state. */
export function SidePanel({ screen }: { screen: PlanScreen }) {
  const { panel, closePanel } = screen
  const words = useMessages(planWords)
  const { close } = useMessages(commonWords)
  const [last, setLast] = useState<Shown | null>(null)
  if (panel !== null && panel !== 'outline' && panel !== last) setLast(panel)
  const name = last !== null && screen.panels.includes(last) ? last : null
  return (
    <aside
      className="plan-panel"
      aria-label={words[name ?? 'panels']}
      hidden={panel !== name || name === null}
    >
      {name !== null && (
        <>
          <div className="plan-panel-head">
            <h2>{words[name]}</h2>
            <HelpLink topic={name} />
            <Button variant="icon" aria-label={words.closePanel} title={close} onClick={closePanel}>
              <X size={18} aria-hidden />
            </Button>
          </div>
          <PanelBody screen={screen} panel={name} isVisible={panel === name} />
        </>
      )}
    </aside>
  )
}
