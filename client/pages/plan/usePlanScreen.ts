import type { Editor, Extensions } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { Round } from '../../../shared/adoption/rounds.ts'
import type { Finding } from '../../../shared/plan/check.ts'
import type { SummaryRef } from '../../../shared/plan/summaryRef.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Plan } from '../../../shared/plan/plan.ts'
import { planName } from '../../../shared/plan/planName.ts'
import { mayWrite } from '../../../shared/record/permissions.ts'
import type { Stage } from '../../../shared/record/roles.ts'
import { commentExtension } from '../../editor/comments/commentExtension.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useCommenting } from '../../editor/comments/useCommenting.ts'
import { ConflictMarkers } from '../../editor/conflictMarkers.ts'
import { DraftNotes, useDraftNotes } from '../../editor/draftNotes.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { planStoreOf, usePlanSelector } from '../../editor/readings/planStore.ts'
import type { Step } from '../../features/adoption/steps.ts'
import { usePasteNote } from '../../features/import/usePasteNote.ts'
import { type ReuseAction, useReuse } from '../../features/reuse/useReuse.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { useMe } from '../../ui/useMe.ts'
import { useWalkRequest, type WalkRequest } from './useWalkRequest.ts'
import { hasDrawers, isPhone, type Panel, panelsFor, type View } from './views.ts'

export type PlanDialog = 'share' | 'import' | 'export'

/** The state that the editor and the controls around it share. */
export type PlanScreen = {
  session: PlanSession
  editor: Editor | null
  setEditor: (editor: Editor | null) => void
  extensions: Extensions
  commenting: Commenting
  /** Empty if the plan has none. */
  name: string
  /** The name, or a placeholder. */
  title: string
  lang: Plan['lang'] | undefined
  summary: SummaryRef | undefined
  stage: Stage
  round: Round | null
  editable: boolean
  /** The plan was deleted, or is no longer shared with this user. */
  isGone: boolean
  view: View
  setView: (view: View) => void
  panel: Panel
  /** Those that this user may see. */
  panels: readonly Panel[]
  showPanel: (panel: Panel) => void
  goTo: (block: BlockId) => void
  dialog: PlanDialog | null
  setDialog: (dialog: PlanDialog | null) => void
  /** The adoption step whose dialog is open. */
  step: Step | null
  setStep: (step: Step | null) => void
  error: unknown
  setError: (error: unknown) => void
  /** A summary's figures that differ from the reports. */
  changedFigures: readonly Finding[]
  setChangedFigures: (findings: readonly Finding[]) => void
  readNote: ReturnType<typeof usePasteNote>
  reuse: { actions: readonly ReuseAction[]; dialog: ReturnType<typeof useReuse>['dialog'] }
  walk: WalkRequest
}

export function usePlanScreen(session: PlanSession): PlanScreen {
  const { user, role } = useMe()
  const { untitled } = useMessages(commonWords)
  const [editor, setEditor] = useState<Editor | null>(null)
  const [view, setView] = useState<View>('text')
  const [chosenPanel, setPanel] = useState<Panel>('months')
  const [dialog, setDialog] = useState<PlanDialog | null>(null)
  const [step, setStep] = useState<Step | null>(null)
  const [error, setError] = useState<unknown>(null)
  const [changedFigures, setChangedFigures] = useState<readonly Finding[]>([])

  // Select only what rarely changes: each change renders the whole screen.
  const name = usePlanSelector(editor, ({ front, blocks }) => planName(front, blocks)) ?? ''
  const lang = usePlanSelector(editor, ({ plan }) => plan.lang) ?? undefined
  const summary = usePlanSelector(editor, ({ front }) => front.summary) ?? undefined

  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const isGone = useRefused(session) === 'not-found'
  const { stage, round } = useStage(session)
  const editable = !isGone && round === null && (access?.mayWrite ?? mayWrite(role, 'draft'))

  const commenting = useCommenting(session, user.id)
  const readNote = usePasteNote(session)
  const extensions = useMemo(
    () => [commentExtension(commenting), ConflictMarkers, DraftNotes, ...readNote.pasting],
    [commenting, readNote.pasting],
  )

  const panels = panelsFor(role, summary !== undefined)
  const showPanel = useCallback(
    (panel: Panel): void => {
      planStoreOf(editor).flush()
      setPanel(panel)
      if (hasDrawers()) setView('panel')
    },
    [editor],
  )
  const showCheck = useCallback(() => showPanel('check'), [showPanel])
  useEffect(() => commenting.asked.subscribe(() => showPanel('comments')), [commenting, showPanel])
  useDraftNotes(editor, session.doc, editable, showCheck)
  const walk = useWalkRequest(editable && dialog === null, showCheck)

  const goTo = useCallback(
    (block: BlockId) => {
      if (isPhone()) setView('text')
      // On a phone, the text is hidden until this render.
      if (editor !== null) requestAnimationFrame(() => goToBlock(editor, block))
    },
    [editor],
  )

  const reuse = useReuse()
  const reusedPlan = () => ({
    id: session.plan,
    title: name,
    stage,
    isOnServer: session.facts.get().connected,
  })

  return {
    session,
    editor,
    setEditor,
    extensions,
    commenting,
    name,
    title: name === '' ? untitled : name,
    lang,
    summary,
    stage,
    round,
    editable,
    isGone,
    view,
    setView,
    panel: panels.includes(chosenPanel) ? chosenPanel : summary ? 'check' : 'months',
    panels,
    showPanel,
    goTo,
    dialog,
    setDialog,
    step,
    setStep,
    error,
    setError,
    changedFigures,
    setChangedFigures,
    readNote,
    reuse: { actions: isGone || summary ? [] : reuse.actionsFor(reusedPlan), dialog: reuse.dialog },
    walk,
  }
}
