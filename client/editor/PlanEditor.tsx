import type { Editor, Extensions } from '@tiptap/core'
import { EditorContent, useEditor } from '@tiptap/react'
import { type CSSProperties, type ReactNode, useEffect, useMemo, useState } from 'react'
import { editorWords } from './messages/editor.ts'
import { messagesNow, useMessages } from '../i18n/messages.ts'
import type { EditedText } from '../sync/planSession.ts'
import { Toast, useToast } from '../ui/Toast.tsx'
import { focusBlankPlan, writeBelow } from './commands/blank.ts'
import { extensionsOf } from './extensions.ts'
import { imageView } from './image/ImageView.tsx'
import { addExtensions, LateExtensions } from './lateExtensions.ts'
import { DrawOnce } from './layout/drawOnce.ts'
import { useBlockLink } from './navigation/useBlockLink.ts'
import { ordinaryPaste } from './paste/ordinaryPaste.ts'
import { useReadingPlace } from './navigation/useReadingPlace.ts'
import { SheetMasthead } from './SheetMasthead.tsx'
import { CompositionGuard } from './yjs/compositionGuard.ts'
import { SafeUndo } from './yjs/safeUndo.ts'
import './sheet.css'

/** Keeps the cursor clear of a notice above and the table tools below, in pixels. */
const COVERED = { top: 64, right: 0, bottom: 56, left: 0 }
/** `delete` looks for deletions after each key, for an event that nothing listens to. */
const CORE_EXTENSIONS = { delete: false } as const

type PlanEditorProps = {
  session: EditedText
  /** The person's own name, shown at the caret. */
  name: string
  editable: boolean
  /** For a private copy: the red head cannot be changed. */
  isWordsOnly?: boolean
  /** Gets the editor once it has `extensions`. */
  onEditor: (editor: Editor | null) => void
  /** Undefined while they load. Read once. */
  extensions: Extensions | undefined
  /** The language that the text is written in; the screen may have another. */
  lang?: string | undefined
  /** Tools that are positioned relative to the sheet. */
  children?: ReactNode
}

/** The editor. Key it by the session's document, which is replaced after a refusal. */
export function PlanEditor({
  session,
  name,
  editable,
  isWordsOnly = false,
  onEditor,
  extensions,
  lang,
  children,
}: PlanEditorProps) {
  const words = useMessages(editorWords)
  const [refusal, showRefusal] = useToast()
  // TipTap compares its options on each render, and updates the view if one is new.
  const [created] = useState(() => [
    ...extensionsOf(session, name, imageView, isWordsOnly),
    SafeUndo,
    CompositionGuard,
    DrawOnce,
    ...(extensions ?? [LateExtensions]),
    // The last extension's handlers run first.
    ordinaryPaste(() => showRefusal(messagesNow(editorWords).tooLongToPaste)),
  ])
  const editorProps = useMemo(
    () => ({
      attributes: {
        role: 'textbox',
        // The editor would take a browser's translation for typing, and store it.
        translate: 'no',
        class: 'notranslate',
        'aria-multiline': 'true',
        'aria-label': words.page,
        // Without a tabindex, a text that becomes read-only for a moment would lose the focus.
        tabindex: editable ? '0' : '-1',
      },
      scrollThreshold: COVERED,
      scrollMargin: COVERED,
    }),
    [words, editable],
  )
  const editor = useEditor({
    extensions: created,
    editable,
    enableCoreExtensions: CORE_EXTENSIONS,
    shouldRerenderOnTransaction: false,
    editorProps,
  })
  useEffect(() => {
    editor.setEditable(editable, false)
    // The browser shows no caret in a text that had the focus before it became editable.
    if (editable && !editor.isDestroyed && editor.view.hasFocus()) editor.view.focus()
  }, [editor, editable])
  useEffect(() => {
    if (extensions !== undefined && !editor.isDestroyed) addExtensions(editor, extensions)
  }, [editor, extensions])
  const isComplete = extensions !== undefined
  useEffect(() => {
    if (isComplete) onEditor(editor)
    return () => onEditor(null)
  }, [editor, isComplete, onEditor])
  useEffect(() => {
    if (editor.isEditable) focusBlankPlan(editor)
  }, [editor])
  useReadingPlace(editor, session.doc, isWordsOnly)
  useBlockLink(isWordsOnly ? null : editor)
  const hints = {
    '--placeholder': JSON.stringify(words.placeholder),
    '--title-placeholder': JSON.stringify(words.titlePlaceholder),
  }
  return (
    <div
      className="sheet"
      style={hints as CSSProperties}
      onMouseDownCapture={(event) => {
        if (event.button !== 0 || !writeBelow(editor, event)) return
        event.preventDefault()
        event.stopPropagation()
      }}
    >
      <SheetMasthead editor={editor} doc={session.doc} editable={editable && !isWordsOnly} />
      <EditorContent editor={editor} lang={lang} />
      <Toast className="toast-top" text={refusal} urgent />
      {children}
    </div>
  )
}
