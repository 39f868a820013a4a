import type { Editor } from '@tiptap/core'
import { useRef, useState, useSyncExternalStore } from 'react'
import type { Finding } from '../../../shared/plan/check.ts'
import type { BlockId, UserId } from '../../../shared/plan/ids.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { conflictWords } from '../conflicts/messages/conflicts.ts'
import { findingWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ConflictList } from '../conflicts/ConflictList.tsx'
import { FindingRow } from './FindingRow.tsx'
import { drawNumbers } from './quickFixes.ts'
import { WalkStart } from '../walk/WalkStart.tsx'
import { Button } from '../../ui/Button.tsx'
import './check.css'

/** Up to this many places of one kind are shown without being asked for. */
const AT_ONCE = 2

type CheckPanelProps = {
  findings: readonly Finding[]
  typed: TypedPlanState
  editor: Editor | null
  editable: boolean
  session: PlanSession
  user: UserId
  onGo: (block: BlockId) => void
  /** To begin with the unsure places was asked for from elsewhere. */
  isWalkAsked: boolean
  onWalkAsked: () => void
  /** Shows the text where the panel covers it; says whether it did. */
  onText: () => boolean
}

/** 检查: what a careful chair would look at, by kind; a click goes to the place, and some are mended by one. */
export function CheckPanel(props: CheckPanelProps) {
  const { findings, typed, editor, editable, session, user, onGo, isWalkAsked, onWalkAsked, onText } = props
  const words = useMessages(findingWords)
  const { title } = useMessages(conflictWords)
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  const count = findings.length + conflicts.length
  const summary = useRef<HTMLParagraphElement>(null)
  const [said, setSaid] = useState('')
  const mender = editable ? editor : null
  // The button that mended goes with its place: the focus stays in the panel.
  const resynced = (): void => {
    summary.current?.focus()
    setSaid(words.resynced)
  }
  return (
    <div className="panel">
      {mender !== null && (
        <WalkStart
          typed={typed}
          editor={mender}
          store={`${user}.${session.plan}`}
          isAsked={isWalkAsked}
          onAsked={onWalkAsked}
          onText={onText}
          onEnd={() => summary.current?.focus()}
        />
      )}
      <p ref={summary} tabIndex={-1} className={count === 0 ? 'panel-empty' : 'panel-summary'}>
        {count === 0 ? words.none : words.found(count)}
      </p>
      <p className="status-line" role="status">
        {said}
      </p>
      {conflicts.length > 0 && (
        <details className="check-group" open>
          <summary>
            {title} · {conflicts.length}
          </summary>
          <ConflictList
            session={session}
            conflicts={conflicts}
            user={user}
            editable={editable}
            onGo={onGo}
            onDecided={resynced}
          />
        </details>
      )}
      {[...Map.groupBy(findings, ({ kind }) => kind)].map(([kind, found]) => (
        // A few places are shown at once; many of one kind are one line that opens.
        <details key={kind} className="check-group" open={found.length <= AT_ONCE}>
          <summary>{words.kinds[kind](found.length)}</summary>
          {kind === 'number-differs' && mender !== null && (
            <Button
              onClick={() => {
                drawNumbers(mender, found)
                resynced()
              }}
            >
              {words.renumber}
            </Button>
          )}
          <ul className="list check-list">
            {found.map((finding, index) => (
              <FindingRow
                key={`${finding.block} ${index}`}
                finding={finding}
                typed={typed}
                editor={mender}
                onGo={onGo}
                onResynced={resynced}
              />
            ))}
          </ul>
        </details>
      ))}
    </div>
  )
}
