import type { Editor } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { Finding } from '../../../shared/plan/check.ts'
import { planName } from '../../../shared/plan/planName.ts'
import type { ReadPart } from '../../../shared/inputs/readFile.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import { mayComment, mayCreatePlan, mayInvite, mayWrite } from '../../../shared/record/permissions.ts'
import { Role } from '../../../shared/record/roles.ts'
import { frozenSource } from '../../features/export/frozenCopy.ts'
import { handleBrowserPrint } from '../../features/export/print/printPlan.ts'
import { MonthHeadingPicker } from '../../features/months/MonthHeadingPicker.tsx'
import { LazyAdoption } from './LazyAdoption.ts'
import { StepButton } from '../../features/adoption/StepButton.tsx'
import { type Step, stepsFor } from '../../features/adoption/steps.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { saveBeforeImport } from '../../features/history/versions.ts'
import { isBlankPlan } from '../../editor/commands/blank.ts'
import { CommentBubble, CommentButton } from '../../editor/comments/CommentButton.tsx'
import { commentExtension } from '../../editor/comments/commentExtension.ts'
import { useCommenting } from '../../editor/comments/useCommenting.ts'
import { ConflictMarkers } from '../../editor/conflictMarkers.ts'
import { DraftNotes, useDraftNotes } from '../../editor/draftNotes.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { isImeKey } from '../../lib/ime.ts'
import { Outline } from '../../editor/navigation/Outline.tsx'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { setPlanTitle } from '../../editor/commands/title.ts'
import { FormatBar } from '../../editor/toolbar/FormatBar.tsx'
import { UndoButtons } from '../../editor/toolbar/UndoButtons.tsx'
import { planStoreOf, usePlanSelector } from '../../editor/readings/planStore.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import { ChangesNote } from '../../features/changes/ChangesNote.tsx'
import type { ImportPlace } from '../../features/import/ImportDialog.tsx'
import { useReuse } from '../../features/reuse/useReuse.tsx'
import { createPlans } from '../../sync/plans/createPlans.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { PersonMenu } from '../../features/account/PersonMenu.tsx'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { isPageReady } from '../../lib/prefetch.ts'
import { navigate } from '../../lib/router.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { SaveChip } from '../../features/status/SaveChip.tsx'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { Correcting, isUndoOutside } from '../../features/fix/Correcting.tsx'
import { importBlocks } from '../../features/import/importBlocks.ts'
import { EvictionNote } from '../../features/status/EvictionNote.tsx'
import { ResyncNote } from '../../features/status/ResyncNote.tsx'
import { OutdatedNote } from '../../features/status/OutdatedNote.tsx'
import { MergeReview } from '../../features/conflicts/MergeReview.tsx'
import { People } from './People.tsx'
import { PasteNote } from '../../features/import/PasteNote.tsx'
import { MoreView, PhoneBar } from './PhoneBar.tsx'
import { type PlanDialog, PlanDialogs } from './PlanDialogs.tsx'
import { PlanHeader } from './PlanHeader.tsx'
import { ReadOnlyNote } from '../../features/status/ReadOnlyNote.tsx'
import { RefusedNote } from '../../features/status/RefusedNote.tsx'
import { SidePanel } from './SidePanel.tsx'
import { TitleField } from './TitleField.tsx'
import { useBlockLink } from './useBlockLink.ts'
import { OpenIssues } from './OpenIssues.tsx'
import { useReadNote } from '../../features/import/useReadNote.ts'
import { FilesContext } from '../../ui/files/filesContext.ts'
import { MeContext, useMe } from '../../ui/useMe.ts'
import { useWalkAsked } from './useWalkAsked.ts'
import { hasDrawers, isPhone, type Panel, panelsFor, type View } from './views.ts'
import './plan.css'
import './planNotes.css'

const SummaryNote = lazyComponent(
  () => import('../../features/summary/SummaryNote.tsx'),
  () => null,
)

/** The plan screen, for the role that the relay reported last: it may have changed since the app loaded. */
export default function OpenPlan({ session }: { session: PlanSession }) {
  const loaded = useMe()
  const reported = useSyncExternalStore(session.access.subscribe, () => session.access.get()?.role)
  const me = useMemo(() => ({ ...loaded, role: Role.catch(loaded.role).parse(reported) }), [loaded, reported])
  return (
    <MeContext value={me}>
      <FilesContext value={session.files}>
        <PlanScreen session={session} />
      </FilesContext>
    </MeContext>
  )
}

function PlanScreen({ session }: { session: PlanSession }) {
  const me = useMe()
  const { role } = me
  const words = useMessages(planWords)
  const common = useMessages(commonWords)
  const [editor, setEditor] = useState<Editor | null>(null)
  // Select only what rarely changes: each change renders the whole screen.
  const name = usePlanSelector(editor, ({ front, blocks }) => planName(front, blocks)) ?? ''
  const lang = usePlanSelector(editor, ({ plan }) => plan.lang) ?? undefined
  const summary = usePlanSelector(editor, ({ front }) => front.summary) ?? undefined
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const refused = useRefused(session)
  const isGone = refused === 'not-found'
  const { stage, round } = useStage(session)
  const editable = !isGone && round === null && (access?.mayWrite ?? mayWrite(role, 'draft'))
  const commenting = useCommenting(session, me.user.id)
  const [changedFigures, setChangedFigures] = useState<readonly Finding[]>([])
  const { note, dropNote, noteRemoved, noteRead, pasting } = useReadNote(session)
  const extensions = useMemo(
    () => [commentExtension(commenting), ConflictMarkers, DraftNotes, ...pasting],
    [commenting, pasting],
  )
  const [view, setView] = useState<View>('text')
  const [panel, setPanel] = useState<Panel>('months')
  const [error, setError] = useState<unknown>(null)
  const [dialog, setDialog] = useState<PlanDialog | null>(null)
  const [step, setStep] = useState<Step | null>(null)
  const [nextStep] = isGone ? [] : stepsFor(round, me.user.id, role)
  const panels = panelsFor(role, summary !== undefined)
  const title = name === '' ? common.untitled : name

  useTabTitle(title)
  useBlockLink(editor)
  useEffect(() => {
    if (editor !== null) isPageReady.set(true)
  }, [editor])
  useEffect(() => handleBrowserPrint(session.doc, () => frozenSource(session)), [session])

  const showPanel = useCallback(
    (name: Panel): void => {
      setPanel(name)
      if (hasDrawers()) setView('panel')
    },
    [setPanel, setView],
  )
  useEffect(() => commenting.asked.subscribe(() => showPanel('comments')), [commenting, showPanel])
  const showCheck = useCallback(() => showPanel('check'), [showPanel])
  useDraftNotes(editor, session.doc, editable, showCheck)
  const reuse = useReuse()
  const reuseActions =
    isGone || summary
      ? []
      : reuse.actionsFor(() => ({
          id: session.plan,
          title: name,
          stage,
          isOnServer: session.facts.get().connected,
        }))
  const showCurrentCheck = useCallback(() => {
    planStoreOf(editor).flush()
    showCheck()
  }, [editor, showCheck])
  const { isWalkAsked, askWalk, done } = useWalkAsked(editable && dialog === null, showCurrentCheck)

  const goTo = useCallback(
    (block: BlockId) => {
      if (isPhone()) setView('text')
      // The sheet may be hidden until this render on a phone.
      if (editor !== null) requestAnimationFrame(() => goToBlock(editor, block))
    },
    [editor, setView],
  )

  const showText = useCallback((): boolean => {
    const isCovered = hasDrawers()
    if (isCovered) setView('text')
    return isCovered
  }, [setView])

  const take = (plans: readonly ReadPart[], place: ImportPlace): void => {
    setDialog(null)
    const [read] = plans
    if (editor === null || read === undefined) return
    const isFirst = isBlankPlan(editor.state.doc)
    if (plans.length > 1 || (place === 'new' && !isFirst)) {
      createPlans(me, plans).then((path) => navigate(path, { state: 'imported' }), setError)
      return
    }
    const kept = isFirst ? Promise.resolve() : saveBeforeImport(me, session)
    void kept.then(() => {
      noteRead(read, isFirst)
      const first = importBlocks(editor, read, place === 'cursor' ? 'cursor' : 'end')
      if (first !== null) goTo(first)
    })
  }

  const onImport = editable ? () => setDialog('import') : null
  const onExport = (): void => setDialog('export')
  const onShare = mayInvite(role) && !isGone ? () => setDialog('share') : null
  const stageChip = (
    <span className="plan-stage" data-stage={stage}>
      {common.stage[stage]}
    </span>
  )
  return (
    <PlanLang value={lang}>
      <OpenIssues editor={editor} session={session} commenting={commenting} changedFigures={changedFigures}>
        <div
          className="plan"
          data-view={view}
          onKeyDown={(event) => {
            if (editor !== null && editable && isUndoOutside(event.nativeEvent)) {
              event.preventDefault()
              editor.commands.undo()
            }
            if (event.key === 'Escape' && !event.defaultPrevented && !isImeKey(event.nativeEvent))
              setView('text')
          }}
        >
          <PlanHeader
            title={
              editable && editor !== null ? (
                <TitleField
                  title={title}
                  name={name}
                  onName={(given) => {
                    setPlanTitle(editor, given)
                    // A name given on import would override the new title.
                    session.front.delete('title')
                  }}
                />
              ) : (
                title
              )
            }
            lang={name === '' ? undefined : lang}
            stage={stageChip}
            reuse={reuseActions}
            nextStep={nextStep && <StepButton step={nextStep} className="primary" onStep={setStep} />}
            view={view}
            onView={setView}
            onImport={onImport}
            onExport={onExport}
            onShare={onShare}
          >
            {editable && editor !== null && <UndoButtons editor={editor} />}
            <People awareness={session.awareness} />
            <SaveChip session={session} />
            <span className="plan-person">
              <PersonMenu />
            </span>
          </PlanHeader>
          {round === null && (
            <div className="plan-tools">
              {editor !== null && <FormatBar editor={editor} editable={editable} />}
            </div>
          )}
          <aside className="plan-outline">
            <Outline editor={editor} onGo={goTo} />
          </aside>
          <main className="plan-main">
            {refused !== null && (
              <RefusedNote code={refused} session={session} name={me.user.name} title={title} />
            )}
            {!editable && !isGone && round === null && (
              <ReadOnlyNote role={role} stage={stage} access={access} />
            )}
            <EvictionNote session={session} title={title} />
            <ResyncNote session={session} editor={editor} />
            <OutdatedNote journal={session.journal} />
            <MergeReview
              session={session}
              editor={editor}
              user={me.user.id}
              editable={editable}
              onGo={goTo}
            />
            <ChangesNote session={session} user={me.user.id} onGo={goTo} />
            <ErrorNote error={error} />
            {summary && editor !== null && (
              <SummaryNote
                summary={summary}
                editor={editor}
                editable={editable}
                onFindings={setChangedFigures}
              />
            )}
            <PasteNote
              editor={editor}
              note={round === null ? note : null}
              onWalk={askWalk}
              nextYear={reuseActions[0]}
              onClose={dropNote}
              onRemoved={noteRemoved}
            />
            {!isGone && (
              <LazyAdoption
                session={session}

                step={step}
                onStep={setStep}
                onPanel={showPanel}
              />
            )}
            <PlanEditor
              session={session}
              name={me.user.name}
              editable={editable}
              onEditor={setEditor}
              lang={lang}
              extensions={extensions}
              bubbleExtras={editor !== null && <CommentButton editor={editor} commenting={commenting} />}
            />
            {!editable && !isGone && editor !== null && mayComment(role, stage) && (
              <CommentBubble editor={editor} commenting={commenting} />
            )}
          </main>
          <aside className="plan-panel" aria-label={words.panels}>
            <SidePanel
              session={session}
              editor={editor}
              editable={editable}
              commenting={commenting}
              isOpen={view === 'panel'}
              panel={panels.includes(panel) ? panel : summary ? 'check' : 'months'}
              panels={panels}
              onPanel={setPanel}
              onGo={goTo}
              isWalkAsked={isWalkAsked}
              onWalkAsked={done}
              onText={showText}
            />
          </aside>
          <MoreView
            reuse={reuseActions}
            panels={panels}
            onPanel={showPanel}
            onImport={onImport}
            onExport={onExport}
            onShare={onShare}
          >
            {stageChip}
            <People awareness={session.awareness} />
            <PersonMenu />
          </MoreView>
          <PhoneBar view={view} panel={panel} panels={panels} onView={setView} onPanel={showPanel} />
          <Correcting editor={editor} />
          {editable && editor !== null && <MonthHeadingPicker editor={editor} />}
          {reuse.dialog}
          <PlanDialogs
            dialog={dialog}
            session={session}
            editor={editor}
            mayCreate={mayCreatePlan(role)}
            onImport={take}
            onClose={() => setDialog(null)}
          />
        </div>
      </OpenIssues>
    </PlanLang>
  )
}
