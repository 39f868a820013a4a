import type { Editor } from '@tiptap/core'
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { CopyAsShown } from '../../editor/clipboard/copy.ts'
import { MoveBlock } from '../../editor/commands/move.ts'
import { draftRedline } from '../../editor/draftRedline.ts'
import { headingTyping } from '../../editor/months/headingTyping.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { Outline } from '../../editor/navigation/Outline.tsx'
import { PlanPaste } from '../../editor/paste/planPaste.ts'
import { ListShortcuts } from '../../editor/commands/toggleList.ts'
import { LineReading } from '../../editor/input/lineReading.ts'
import { ReaderExtension } from '../../editor/readings/reader.ts'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { UndoButtons } from '../../editor/toolbar/UndoButtons.tsx'
import { WritingTools } from '../../editor/toolbar/WritingTools.tsx'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { AudienceLabel } from '../../ui/ThreadAudience.tsx'
import { useLeaveWarning } from '../../ui/useLeaveWarning.ts'
import { useMe } from '../../ui/useMe.ts'
import { PlacementLine } from '../annex/PlacementLine.tsx'
import { TextChips } from '../chips/TextChips.tsx'
import { InsertMenu } from '../fieldEditor/FieldTools.tsx'
import { FieldsPopoverHost } from '../fieldEditor/FieldsPopoverHost.tsx'
import { useOwnerMenu } from '../ownerPicker/useOwnerMenu.ts'
import { LazyTaskTable } from '../table/LazyTaskTable.tsx'
import { PlanTotals } from '../totals/PlanTotals.tsx'
import { suggestingWords } from './messages.ts'
import { openPrivateCopy, type PrivateCopy } from './privateCopy.ts'
import { SubmitSuggestionsDialog } from './SubmitSuggestionsDialog.tsx'
import { useCopyAudience } from './useCopyAudience.ts'
import { useMaySuggest } from './useMaySuggest.ts'
import './suggesting.css'

export type SuggestingProps = {
  session: PlanSession
  showsTable: boolean
  onLeave: () => void
  onSubmitted: () => void
}

function CopyEditor({
  session,
  copy,
  showsTable,
  onLeave,
  onSubmitted,
}: SuggestingProps & { copy: PrivateCopy }) {
  const words = useMessages(suggestingWords)
  const { user, role } = useMe()
  const [audience, onAudience] = useCopyAudience(copy.doc, role, useStage(session).stage)
  const maySuggest = useMaySuggest(session)
  const [editor, setEditor] = useState<Editor | null>(null)
  const [isReviewing, setReviewing] = useState(false)
  const isVolatile = useSyncExternalStore(copy.isVolatile.subscribe, copy.isVolatile.get)
  useLeaveWarning(isVolatile)
  const ownerMenu = useOwnerMenu(session.journal)
  const extensions = useMemo(
    () => [
      ReaderExtension,
      headingTyping(session.journal.drafts),
      LineReading,
      CopyAsShown,
      MoveBlock,
      ListShortcuts,
      ownerMenu,
      draftRedline(leavesOf(copy.base).map(({ text }) => text)),
      PlanPaste,
    ],
    [copy, ownerMenu, session],
  )
  const review = (): void => void copy.catchUp().then(() => setReviewing(true))
  const warning = !maySuggest ? words.closed : isVolatile ? words.volatile : null
  return (
    <>
      <section className="suggesting-bar" aria-label={words.mode} data-warns={warning !== null}>
        <strong>{words.mode}</strong>
        <p role="status">
          {warning ?? words.hint}{' '}
          {maySuggest && (
            <>
              {words.afterSubmitting}
              <AudienceLabel audience={audience} />
            </>
          )}
        </p>
        {maySuggest && editor !== null && !showsTable && <InsertMenu editor={editor} />}
        {maySuggest && editor !== null && <UndoButtons editor={editor} />}
        <Button small variant="quiet" onClick={isVolatile ? review : onLeave}>
          {words.leave}
        </Button>
        <Button small variant="primary" onClick={review}>
          {maySuggest ? words.submit : words.view}
        </Button>
      </section>
      <div className="plan-overview">
        <div className="plan-outline">
          <Outline editor={editor} onGo={(block) => editor && goToBlock(editor, block, false)} />
        </div>
        {editor !== null && !showsTable && (
          <PlanTotals
            editor={editor}
            editable={maySuggest}
            onGo={(block) => goToBlock(editor, block, false)}
          />
        )}
      </div>
      <main className="plan-main suggesting-text">
        <PlanEditor
          session={copy.session}
          name={user.name}
          editable={maySuggest}
          isWordsOnly
          onEditor={setEditor}
          lang={usePlanLang()}
          extensions={extensions}
        >
          {maySuggest && editor !== null && <WritingTools editor={editor} isWordsOnly />}
          {editor !== null && <TextChips editor={editor} journal={session.journal} editable={maySuggest} />}
          <PlacementLine session={copy.session} editor={editor} mayChange={false} />
        </PlanEditor>
        {showsTable && editor !== null && (
          <LazyTaskTable
            isPage
            base={copy.baseText}
            {...{ session, editor }}
            editable={maySuggest}
            onGo={(block) => {
              navigate(`/plan/${session.plan}`)
              requestAnimationFrame(() => goToBlock(editor, block))
            }}
          />
        )}
      </main>
      <FieldsPopoverHost editor={editor} journal={session.journal} />
      {isReviewing && (
        <SubmitSuggestionsDialog
          {...{ session, copy, maySuggest, audience, onAudience, onSubmitted }}
          onDiscarded={onLeave}
          onClose={() => setReviewing(false)}
        />
      )}
    </>
  )
}

/** 建议模式: takes the text's place with a private copy, whose changes are submitted as suggestions. */
export default function Suggesting(props: SuggestingProps) {
  const { session } = props
  const user = useMe().user.id
  const [copy, setCopy] = useState<PrivateCopy | null>(null)
  useEffect(() => {
    let opened: PrivateCopy | undefined
    let isLeft = false
    void openPrivateCopy(user, session).then((one) => (isLeft ? one.close() : setCopy((opened = one))))
    // At once, so that an unchanged copy is gone before the note above the text looks for one.
    return () => {
      isLeft = true
      opened?.close()
    }
  }, [user, session])
  return copy && <CopyEditor key={copy.doc.guid} {...props} copy={copy} />
}
