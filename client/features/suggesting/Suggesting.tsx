import type { Editor } from '@tiptap/core'
import { Redo2, Undo2 } from 'lucide-react'
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import { leavesOf } from '#shared/documents/review/currentText.ts'
import { draftRedline } from '../../editor/draftRedline.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { toolbarWords } from '../../editor/messages/toolbar.ts'
import { goToBlock } from '../../editor/navigation/goToBlock.ts'
import { Outline } from '../../editor/navigation/Outline.tsx'
import { PlanPaste } from '../../editor/paste/planPaste.ts'
import { PlanEditor } from '../../editor/PlanEditor.tsx'
import { WritingTools } from '../../editor/toolbar/WritingTools.tsx'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { useMe } from '../../ui/useMe.ts'
import { suggestingWords } from './messages.ts'
import { openPrivateCopy, type PrivateCopy } from './privateCopy.ts'
import { SubmitDialog } from './SubmitDialog.tsx'
import { useMaySuggest } from './useMaySuggest.ts'
import './suggesting.css'

export type SuggestingProps = { session: PlanSession; onLeave: () => void; onSubmitted: () => void }

function UndoButtons({ editor }: { editor: Editor }) {
  const words = { ...useMessages(editorWords), ...useMessages(toolbarWords) }
  return (['undo', 'redo'] as const).map((command) => {
    const Icon = command === 'undo' ? Undo2 : Redo2
    return (
      <Button
        key={command}
        variant="icon"
        aria-label={words[command]}
        title={words[command]}
        // Keeps a phone's keyboard open.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => editor.commands[command]()}
      >
        <Icon size={18} aria-hidden />
      </Button>
    )
  })
}

function CopyEditor({ session, copy, onLeave, onSubmitted }: SuggestingProps & { copy: PrivateCopy }) {
  const words = useMessages(suggestingWords)
  const { user } = useMe()
  const maySuggest = useMaySuggest(session)
  const [editor, setEditor] = useState<Editor | null>(null)
  const [isReviewing, setReviewing] = useState(false)
  const [notice, setNotice] = useToast()
  const isVolatile = useSyncExternalStore(copy.isVolatile.subscribe, copy.isVolatile.get)
  useEffect(() => {
    if (!isVolatile) return undefined
    const stop = new AbortController()
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal: stop.signal })
    return () => stop.abort()
  }, [isVolatile])
  const extensions = useMemo(
    () => [
      draftRedline(leavesOf(copy.base).map(({ text }) => text)),
      PlanPaste.configure({ onTooLong: () => setNotice(words.tooLarge) }),
    ],
    [copy, setNotice, words],
  )
  const review = (): void => void copy.catchUp().then(() => setReviewing(true))
  const warning = !maySuggest ? words.closed : isVolatile ? words.volatile : null
  return (
    <>
      <section className="suggesting-bar" aria-label={words.mode} data-warns={warning !== null}>
        <strong>{words.mode}</strong>
        <p role="status">{warning ?? words.hint}</p>
        {maySuggest && editor !== null && <UndoButtons editor={editor} />}
        <Button small variant="quiet" onClick={isVolatile ? review : onLeave}>
          {words.leave}
        </Button>
        <Button small variant="primary" onClick={review}>
          {maySuggest ? words.submit : words.view}
        </Button>
        <Toast className="tool-notice" text={notice} />
      </section>
      <div className="plan-outline">
        <Outline editor={editor} onGo={(block) => editor && goToBlock(editor, block)} />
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
        </PlanEditor>
      </main>
      {isReviewing && (
        <SubmitDialog
          {...{ session, copy, maySuggest, onSubmitted }}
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
