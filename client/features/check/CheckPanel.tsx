import type { Editor } from '@tiptap/core'
import { useMemo, useRef, useSyncExternalStore } from 'react'
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId, UserId } from '#shared/plan/ids.ts'
import { listPlaces, placesToCheck } from '#shared/questions/placesToCheck.ts'
import { isAnsweredInText } from '#shared/questions/question.ts'
import { QUESTION_WORDS } from '#shared/questions/words.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { conflictWords } from '../conflicts/messages/conflicts.ts'
import { findingWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { prefetch } from '../../lib/prefetch.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { ConflictList } from '../conflicts/ConflictList.tsx'
import { sumText } from '../fieldEditor/readingText.ts'
import { FindingRow } from './FindingRow.tsx'
import { QuestionList } from './QuestionList.tsx'
import { renumberFindings } from './quickFixes.ts'
import type { TableTarget } from './tableTarget.ts'
import { Button } from '../../ui/Button.tsx'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { loadProofList, useProofreading } from './useProofreading.ts'
import './check.css'

const ProofList = lazyComponent(loadProofList, () => null)
const BudgetSummary = lazyComponent(
  prefetch(() => import('./BudgetSummary.tsx')),
  () => null,
)

/** A group with more findings than this starts collapsed. */
const MAX_EXPANDED = 2

type CheckPanelProps = {
  findings: readonly Finding[]
  typed: TypedPlanState
  editor: Editor | null
  editable: boolean
  session: PlanSession
  user: UserId
  onGo: (block: BlockId) => void
  onGoToTable: (target: TableTarget) => void
}

/** 检查: overspending, the open questions, and the other findings by kind with their quick fixes. */
export function CheckPanel(props: CheckPanelProps) {
  const { typed, editor, editable, session, user, onGo, onGoToTable } = props
  const words = useMessages(findingWords)
  const { title } = useMessages(conflictWords)
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  const proofs = useProofreading(typed, session.doc)
  const { overspent } = useMessages(QUESTION_WORDS)
  const isFrozen = useStage(session).round !== null
  const places = useMemo(
    () => placesToCheck({ ...typed, isFrozen }, props.findings, proofs.open),
    [isFrozen, typed, props.findings, proofs.open],
  )
  const { overspending, questions, findings } = places
  const count = listPlaces(places).length + conflicts.length
  const summary = useRef<HTMLParagraphElement>(null)
  const [status, setStatus] = useToast()
  const writableEditor = editable ? editor : null
  // A quick fix removes its own button, so keep the focus in the panel.
  const onDone = (message: string): void => {
    summary.current?.focus()
    setStatus(message)
  }
  const onFixed = (): void => onDone(words.fixed(keysLabel('undo')))
  return (
    <div className="panel">
      <p ref={summary} tabIndex={-1} className={count === 0 ? 'panel-empty' : 'panel-summary'}>
        {count === 0 ? words.none : words.found(count)}
      </p>
      {overspending && (
        <button
          type="button"
          className="check-place note tone-bad strong"
          onClick={() => onGoToTable({ kind: 'total' })}
        >
          {overspent(sumText(overspending.excess), sumText(overspending.stated), overspending.isAtLeast)}
        </button>
      )}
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
            onDecided={onFixed}
          />
        </details>
      )}
      <QuestionList
        questions={questions}
        onGo={(question) =>
          isAnsweredInText(question) ? onGo(question.block) : onGoToTable({ kind: 'question', question })
        }
      />
      {[...Map.groupBy(findings, ({ kind }) => kind)].map(([kind, found]) => (
        <details
          key={kind}
          className="check-group"
          open={found.length <= MAX_EXPANDED || kind === 'to-confirm'}
        >
          <summary>{words.kinds[kind](found.length)}</summary>
          {kind === 'number-differs' && writableEditor !== null && (
            <Button
              onClick={() => {
                renumberFindings(writableEditor, found)
                onFixed()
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
                editor={writableEditor}
                onGo={onGo}
                onGoToTable={onGoToTable}
                onFixed={onFixed}
              />
            ))}
          </ul>
        </details>
      ))}
      {places.proofs.length + proofs.ignored.length > 0 && (
        <ProofList
          {...proofs}
          open={places.proofs}
          doc={session.doc}
          editor={writableEditor}
          onGo={onGo}
          onDone={onDone}
        />
      )}
      <BudgetSummary plan={typed.plan} questions={questions} onGo={onGo} />
      <div className="check-status">
        <Toast text={status} />
      </div>
    </div>
  )
}
