import type { Editor, Extensions } from '@tiptap/core'
import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState } from 'react'
import { useRoute } from 'wouter'
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { mayComment } from '#shared/record/permissions.ts'
import type { Stage } from '#shared/record/roles.ts'
import type { StepName } from '#shared/record/standing.ts'
import { CopyAsShown } from '../../editor/clipboard/copy.ts'
import { MoveBlock } from '../../editor/commands/move.ts'
import { commentExtension } from '../../editor/comments/commentExtension.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useCommenting } from '../../editor/comments/useCommenting.ts'
import { ConflictMarkers } from '../../editor/conflictMarkers.ts'
import { DraftNotes, useDraftNotes } from '../../editor/draftNotes.ts'
import { BudgetFoot } from '../../editor/navigation/budgetFoot.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { ListShortcuts } from '../../editor/commands/toggleList.ts'
import { CarryAnswers } from '../../editor/commands/carryAnswers.ts'
import { LineReading } from '../../editor/input/lineReading.ts'
import { ReaderExtension } from '../../editor/readings/reader.ts'
import { headingTyping } from '../../editor/months/headingTyping.ts'
import { SlashMenu } from '../../editor/slash/slashMenu.ts'
import { type TableTarget, tableTarget } from '../../features/check/tableTarget.ts'
import { usePasteNote } from '../../features/import/usePasteNote.ts'
import { useOwnerMenu } from '../../features/ownerPicker/useOwnerMenu.ts'
import { type ReuseActions, useReuse } from '../../features/reuse/useReuse.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { useShortcut } from '../../lib/useShortcut.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { useMe } from '../../ui/useMe.ts'
import { type TextFacts, useTextFacts } from './useTextFacts.ts'
import {
  hasDrawers,
  hasEditor,
  isPhone,
  type Panel,
  panelsFor,
  PROJECTED_PANELS,
  type Tab,
  tabAddress,
} from './views.ts'
import '../../editor/readings/annexNotes.css'

/** Where the margin fits beside an open panel (plan.css). */
export const MARGIN_BESIDE_PANEL = '(min-width: 1700px)'

const OWN_UNDO = 'input, textarea, .select, [role="listbox"], [contenteditable]'

/** The panels that open beside the table too. */
const TABLE_PANELS: readonly Panel[] = ['comments', 'check']

export type PlanDialog = 'erase' | 'share' | 'tokens' | 'import' | 'copyToPolish' | 'pasteRevision'

/** What the shell knows before the record has loaded. */
export type ShellState = {
  tab: Tab
  /** Null on the tabs without one, and in 建议模式. */
  editor: Editor | null
  editable: boolean
  /** The plan was deleted, or is no longer shared with this user. */
  isGone: boolean
}

/** The state that the editor and the controls around it share. */
export type PlanScreen = TextFacts &
  ShellState & {
    session: PlanSession
    /** Goes to 正文 from another tab, or from 建议模式. */
    showText: () => void
    /** 正文 and 任务表 show the user's private copy, and no panels. */
    isSuggesting: boolean
    startSuggesting: () => void
    stopSuggesting: () => void
    /** 会议模式: a room sees the screen, so nothing internal is on it. */
    isProjected: boolean
    extensions: Extensions
    commenting: Commenting
    /** The name, or a placeholder. */
    title: string
    stage: Stage
    round: Round | null
    panel: Panel | null
    closePanel: () => void
    /** Those that this user may see. */
    panels: readonly Panel[]
    showPanel: (panel: Panel) => void
    goTo: (block: BlockId, isEditing?: boolean) => void
    goToTable: (target: TableTarget) => void
    dialog: PlanDialog | null
    setDialog: (dialog: PlanDialog | null) => void
    /** The step whose dialog is open. */
    step: StepName | null
    setStep: (step: StepName | null) => void
    error: unknown
    setError: (error: unknown) => void
    /** Where a summary should be read against the reports. */
    reportFindings: readonly Finding[]
    setReportFindings: (findings: readonly Finding[]) => void
    readNote: ReturnType<typeof usePasteNote>
    reuse: { actions: ReuseActions; dialog: ReturnType<typeof useReuse>['dialog'] }
  }

/** Focuses the button that opened the panel. That may be 更多. */
function focusOpener(): void {
  const buttons = document.querySelectorAll<HTMLElement>('[data-opens][aria-expanded="true"], .plan-more')
  Array.from(buttons)
    .findLast(({ offsetParent }) => offsetParent !== null)
    ?.focus()
}

export function usePlanScreen(
  session: PlanSession,
  { tab, editor, editable, isGone }: ShellState,
): PlanScreen {
  const { user, role } = useMe()
  const { untitled } = useMessages(commonWords)
  const [panel, setPanel] = useState<Panel | null>(null)
  const [dialog, setDialog] = useState<PlanDialog | null>(null)
  const [step, setStep] = useState<StepName | null>(null)
  const [error, setError] = useState<unknown>(null)
  const [reportFindings, setReportFindings] = useState<readonly Finding[]>([])

  const [wantsSuggesting, setSuggesting] = useState(false)
  const [isProjected] = useRoute('/plan/:id/meeting')
  const isSuggesting = wantsSuggesting && hasEditor(tab) && !isProjected
  useLayoutEffect(() => {
    session.journal.isProjected.set(isProjected)
    return () => session.journal.isProjected.set(false)
  }, [session, isProjected])

  const facts = useTextFacts(session.doc, editor, hasEditor(tab) && !isSuggesting)
  const { name, summary } = facts

  const { stage, round } = useStage(session)

  const commenting = useCommenting(session, user.id)
  const readNote = usePasteNote(session, stage)
  const ownerMenu = useOwnerMenu(session.journal)
  const extensions = useMemo(
    () => [
      ReaderExtension,
      headingTyping(commenting.journal.drafts),
      LineReading,
      CarryAnswers,
      CopyAsShown,
      MoveBlock,
      ListShortcuts,
      SlashMenu,
      ownerMenu,
      commentExtension(commenting),
      ConflictMarkers,
      DraftNotes,
      BudgetFoot,
      ...readNote.pasting,
    ],
    [commenting, ownerMenu, readNote.pasting],
  )

  const panels = isProjected ? PROJECTED_PANELS : panelsFor(role, summary !== undefined)
  const showText = useCallback((): void => {
    setSuggesting(false)
    if (tab !== 'text') navigate(tabAddress(session.plan, 'text'))
  }, [session, tab])
  const showPanel = useCallback(
    (panel: Panel): void => {
      if (tab === 'table' && TABLE_PANELS.includes(panel)) setSuggesting(false)
      else showText()
      planStoreOf(editor).flush()
      setPanel(panel)
    },
    [editor, showText, tab],
  )
  const closePanel = useCallback((): void => {
    if (document.activeElement?.closest('.plan-panel, .plan-outline')) focusOpener()
    commenting.close()
    setPanel(null)
  }, [commenting])
  const showCheck = useCallback(() => showPanel('check'), [showPanel])
  // A card opens beside its passage. The list takes it while it is open, and where the text shows no comments.
  const showCard = useEffectEvent((): void => {
    const isConflict = session.conflicts.get().some(({ id }) => id === commenting.active.get())
    const isListed = commenting.reveal.get() !== 'unanswered' && (panel === 'comments' || tab === 'table')
    if (!isConflict && (isListed || isProjected || !mayComment('chair', stage))) showPanel('comments')
    else {
      showText()
      planStoreOf(editor).flush()
      if (panel === 'comments' || !matchMedia(MARGIN_BESIDE_PANEL).matches) setPanel(null)
    }
    // On the table's tab, nothing would carry it out until the text is shown again.
    if (isListed && tab === 'table') commenting.reveal.set(null)
  })
  useEffect(() => commenting.asked.subscribe(() => showCard()), [commenting])
  useDraftNotes(editor, session.doc, editable, showCheck)

  const goToTable = useCallback(
    (target: TableTarget): void => {
      planStoreOf(editor).flush()
      // The table's tab would end 会议模式.
      if (isProjected) setPanel('table')
      else {
        if (hasDrawers()) setPanel(null)
        if (tab !== 'table') navigate(tabAddress(session.plan, 'table'))
      }
      tableTarget.set(target)
    },
    [editor, isProjected, session, tab],
  )
  useShortcut('nextQuestion', () => goToTable({ kind: 'next' }), {
    when: () => editable && dialog === null && summary === undefined,
    // 会议模式 is a dialog.
    inDialogs: isProjected,
  })
  // Outside the text and any field, it undoes what a panel or a dialog changed.
  useShortcut('undo', () => editor?.commands.undo(), {
    when: ({ target }) =>
      editor !== null && editable && !(target instanceof Element && target.closest(OWN_UNDO)),
    inDialogs: true,
  })

  const goTo = useCallback(
    (block: BlockId, isEditing?: boolean) => {
      if (isPhone()) setPanel(null)
      showText()
      // The text may be hidden until this render.
      if (editor !== null) requestAnimationFrame(() => goToBlock(editor, block, isEditing))
    },
    [editor, showText],
  )

  const reuse = useReuse()
  const reusedPlan = () => ({
    id: session.plan,
    title: name,
    stage,
    isOnServer: session.facts.get().connected,
  })

  return {
    ...facts,
    session,
    tab,
    showText,
    isSuggesting,
    isProjected,
    startSuggesting: () => {
      if (!hasEditor(tab)) showText()
      setPanel(null)
      setSuggesting(true)
    },
    stopSuggesting: () => setSuggesting(false),
    editor,
    extensions,
    commenting,
    title: name === '' ? untitled : name,
    stage,
    round,
    editable,
    isGone,
    panel:
      panel !== null && panels.includes(panel) && (tab !== 'table' || TABLE_PANELS.includes(panel))
        ? panel
        : null,
    closePanel,
    panels,
    showPanel,
    goTo,
    goToTable,
    dialog,
    setDialog: (next) => {
      if (next === 'import' || next === 'pasteRevision') showText()
      setDialog(next)
    },
    step,
    setStep,
    error,
    setError,
    reportFindings,
    setReportFindings,
    readNote,
    reuse: { actions: isGone || summary ? {} : reuse.actionsFor(reusedPlan), dialog: reuse.dialog },
  }
}
