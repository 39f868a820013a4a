/** Everything around the text. It loads after the editor, as one chunk. */
import { useEffect } from 'react'
import { mayComment } from '#shared/record/permissions.ts'
import { stepsOf } from '#shared/record/standing.ts'
import { beginComment, beginOnSection } from '../../editor/comments/beginComment.ts'
import { CommentBubble, CommentButton } from '../../editor/comments/CommentButton.tsx'
import { BlockHandle } from '../../editor/handle/BlockHandle.tsx'
import { ImageNotice } from '../../editor/image/ImageNotice.tsx'
import { Outline } from '../../editor/navigation/Outline.tsx'
import { FormatBar } from '../../editor/toolbar/FormatBar.tsx'
import { LinkTools } from '../../editor/toolbar/LinkTools.tsx'
import { Toolbar } from '../../editor/toolbar/Toolbar.tsx'
import { UndoNotice } from '../../editor/toolbar/UndoNotice.tsx'
import { WritingTools } from '../../editor/toolbar/WritingTools.tsx'
import { RoundLine } from '../../features/adoption/ballot/RoundLine.tsx'
import { OutboxNotes } from '../../features/adoption/OutboxNotes.tsx'
import { PlacementLine } from '../../features/annex/PlacementLine.tsx'
import { TextChips } from '../../features/chips/TextChips.tsx'
import { RefusedComments } from '../../features/comments/RefusedComments.tsx'
import { SectionButtons } from '../../features/comments/SectionButtons.tsx'
import { JoinRequestList } from '../../features/committee/JoinRequestList.tsx'
import { frozenSource } from '../../features/export/frozenCopy.ts'
import { handleBrowserPrint } from '../../features/export/print/printPlan.ts'
import { FieldsPopoverHost } from '../../features/fieldEditor/FieldsPopoverHost.tsx'
import { MonthHeadingPicker } from '../../features/months/MonthHeadingPicker.tsx'
import { DraftsNote, VolatileDraftsWarning } from '../../features/status/DraftsNote.tsx'
import { CostsSwitch } from '../../features/totals/CostsSwitch.tsx'
import { PlanTotals } from '../../features/totals/PlanTotals.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useShortcut } from '../../lib/useShortcut.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { usePlanRole } from '../../ui/usePlanRole.ts'
import { Beside } from './Beside.tsx'
import { CountBadge } from './CountBadge.tsx'
import { planWords } from './messages.ts'
import { useOpenCounts } from './OpenIssues.tsx'
import { PlanDialogs } from './PlanDialogs.tsx'
import { PlanHeader } from './PlanHeader.tsx'
import { SidePanel } from './SidePanel.tsx'
import { StageBar } from './StageBar.tsx'
import { StepDialogs } from './StepDialogs.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import { type PlanStanding, useStanding } from './useStanding.ts'
import { useAddressRequest, useStartStep } from './useStartStep.ts'
import { hasEditor } from './views.ts'

export { PlanNotices } from './notices.tsx'
export { TaskTablePanel } from './SidePanel.tsx'

/** The stage bar, and the dialogs that its steps open. */
function Stage({ screen, plan }: { screen: PlanScreen; plan: PlanStanding }) {
  const { product } = useMessages(commonWords)
  const { requests } = useMessages(planWords)
  const { standing, original } = plan
  const start = useStartStep(screen, plan)
  useAddressRequest(screen, plan, start)
  if (screen.isProjected && !screen.isGone) return <StepDialogs screen={screen} original={original} />
  return (
    <>
      {standing === null ? (
        <div className="plan-stage" />
      ) : (
        <StageBar screen={screen} standing={standing} original={original} onStep={start} />
      )}
      <div className="plan-notices">
        <JoinRequestList fold={requests} />
        {/* An adoption leads to 文件, where the chair must learn if the server refuses it. */}
        {screen.tab === 'materials' && standing !== null && (
          <OutboxNotes session={screen.session} available={stepsOf(standing)} onStep={start} />
        )}
        {/* These two tabs offer the drafts of the year's record, which may be an earlier version's. */}
        {screen.tab !== 'progress' && screen.tab !== 'year' && <DraftsNote of={screen.session.journal} />}
        {screen.panel === 'comments' && hasEditor(screen.tab) ? null : (
          <RefusedComments journal={screen.session.journal} onShow={() => screen.showPanel('comments')} />
        )}
      </div>
      {screen.error !== null && (
        <FormDialog title={product} onClose={() => screen.setError(null)}>
          <ErrorNote error={screen.error} />
        </FormDialog>
      )}
      {!screen.isGone && <StepDialogs screen={screen} original={original} />}
    </>
  )
}

/** The panels' names at the right edge. Each opens its panel, or closes it again. 历史 is under 更多. */
function Rail({ screen: { tab, panel, panels, showPanel, closePanel } }: { screen: PlanScreen }) {
  const words = useMessages(planWords)
  const { counts, hasUnread } = useOpenCounts()
  return (
    <nav className="plan-rail" aria-label={words.panels}>
      {panels
        .filter((name) => (tab === 'table' ? name === 'comments' || name === 'check' : name !== 'history'))
        .map((name) => (
          <button
            key={name}
            type="button"
            data-opens={name}
            aria-expanded={panel === name}
            onClick={() => (panel === name ? closePanel() : showPanel(name))}
          >
            {words[name]}
            <wbr />
            <CountBadge of={counts[name]} hasUnread={name === 'comments' && hasUnread} />
          </button>
        ))}
    </nav>
  )
}

type Props = { screen: PlanScreen }

/** The header, the stage bar and their dialogs, on every tab. */
export function Top({ screen }: Props) {
  const plan = useStanding(screen)
  return (
    <>
      {!screen.isProjected && <PlanHeader screen={screen} isAmendment={plan.original !== undefined} />}
      <Stage screen={screen} plan={plan} />
      {screen.reuse.dialog}
      <VolatileDraftsWarning of={screen.session.journal} />
      <PlanDialogs screen={screen} />
    </>
  )
}

/** The format bar, or a frozen text's one line of facts, the outline and the totals. */
export function AboveText({ screen: { session, editor, editable, round, goTo } }: Props) {
  const { guest } = useMe()
  return (
    <>
      <div className="plan-tools">
        {round === null ? (
          editor !== null && !guest && <FormatBar editor={editor} editable={editable} />
        ) : (
          <div className="row plan-facts">
            {round.status === 'open' && <RoundLine round={round} />}
            {round.status === 'adopted' && round.end?.at !== null && (
              <Slot name="adoptedLine" plan={session.plan} />
            )}
          </div>
        )}
      </div>
      <div className="plan-overview">
        <div className="plan-outline">
          <Outline editor={editor} onGo={(block) => goTo(block, false)} />
        </div>
        {editor !== null && (
          <PlanTotals
            {...{ editor, editable }}
            frozen={round && { session, round }}
            onGo={(block) => goTo(block, false)}
          />
        )}
      </div>
    </>
  )
}

/** The tools that float over the text. */
export function TextTools({ screen }: Props) {
  const { session, editor, editable, isGone, isProjected, stage, commenting } = screen
  const role = usePlanRole(session)
  const isOpenToComments = !isGone && mayComment(role, stage)
  useShortcut('comment', () => beginComment(commenting), { when: () => isOpenToComments })
  if (editor === null) return null
  // A locked text shows no comments.
  const sectionButtons = !isGone && mayComment('chair', stage) && (
    <SectionButtons editor={editor} commenting={commenting} mayBegin={isOpenToComments && !isProjected} />
  )
  const placement = !isProjected && <PlacementLine session={session} editor={editor} mayChange={editable} />
  const chips = <TextChips editor={editor} journal={session.journal} editable={editable} />
  if (!editable)
    return (
      <>
        {sectionButtons}
        {chips}
        {placement}
        {screen.round === null && <CostsSwitch editor={editor} mayChange={false} />}
        {isOpenToComments && <CommentBubble editor={editor} commenting={commenting} />}
      </>
    )
  return (
    <>
      <BlockHandle
        editor={editor}
        onComment={(block) => beginOnSection(commenting, { kind: 'section', block })}
      />
      {sectionButtons}
      <Toolbar editor={editor} journal={screen.session.journal}>
        <CommentButton editor={editor} commenting={commenting} />
      </Toolbar>
      <LinkTools editor={editor} journal={screen.session.journal} />
      <WritingTools editor={editor} />
      {chips}
      {placement}
      <CostsSwitch editor={editor} mayChange />
      <MonthHeadingPicker editor={editor} />
      <UndoNotice editor={editor} />
      <ImageNotice editor={editor} />
    </>
  )
}

/** The cards beside the text, the side panel and its rail. */
export function PlanSide({ screen }: Props) {
  const { session } = screen
  const { guest } = useMe()
  useEffect(() => handleBrowserPrint(session.doc, () => frozenSource(session)), [session])
  return (
    <>
      {screen.tab === 'text' && screen.editor !== null && <Beside screen={screen} editor={screen.editor} />}
      {!guest && <Rail screen={screen} />}
      <SidePanel screen={screen} />
      <FieldsPopoverHost editor={screen.editor} journal={session.journal} />
    </>
  )
}
