import type { Editor } from '@tiptap/core'
import { type KeyboardEvent, lazy, memo, Suspense, useId } from 'react'
import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Count } from './Count.tsx'
import type { OpenIssues } from './useOpenIssues.ts'
import type { Panel } from './views.ts'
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
  commenting: Commenting | null
  /** What was read, as the panels last could follow it. */
  typed: TypedPlanState | null
  open: OpenIssues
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
  const me = useMe()
  const { session, editor, editable, commenting, typed, panel, panels, onPanel, onGo, onText } = props
  const words = useMessages(planWords)
  const id = useId()
  const { findings, counts, hasUnread } = props.open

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
        <Suspense fallback={<Loading className="soft plan-loading" />}>
          {typed !== null && panel === 'check' && (
            <CheckPanel
              session={session}
              user={me.user.id}
              findings={findings}
              typed={typed}
              editor={editor}
              editable={editable}

              onGo={onGo}
              isWalkAsked={props.isWalkAsked}
              onWalkAsked={props.onWalkAsked}
              onText={onText}
            />
          )}
          {typed !== null && commenting !== null && panel === 'comments' && (
            <CommentsPanel
              editor={editor}
              editable={editable}
              commenting={commenting}
              session={session}
              typed={typed}
              onGo={onGo}
            />
          )}
          {typed !== null && panel === 'goals' && (
            <GoalsPanel typed={typed} editor={editor} editable={editable} onGo={onGo} />
          )}
          {typed !== null && panel === 'history' && (
            <HistoryPanel session={session} typed={typed} editor={editor} editable={editable} />
          )}
          {typed !== null && panel === 'months' && (
            <MonthsPanel id={session.plan} typed={typed} editor={editor} editable={editable} onGo={onGo} />
          )}
        </Suspense>
      </div>
    </>
  )
}
