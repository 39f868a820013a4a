/** Stores the plan's period after this writer's own edits, so opening a plan or watching it writes nothing (RULES T3). */
import type { Editor, EditorEvents } from '@tiptap/core'
import { type EditorState, PluginKey } from '@tiptap/pm/state'
import type * as Y from 'yjs'
import { PERIOD_KEY } from '#shared/plan/blocks/storedPeriod.ts'
import { BODY, FRONT } from '#shared/text/roots.ts'
import { bindingOf } from '../yjs/binding.ts'
import { pacerOf } from './pacer.ts'
import { labelledTextOf, readerOf, typedBlock } from './typedPlan.ts'
import { pluginExtension } from '../pluginExtension.ts'
import { transferOf } from '../transferOf.ts'

export const periodKey = new PluginKey('keepPeriod')

/** Returns a function that takes up the edits which were made before the reader loaded. */
function periodKeeper(editor: Editor, doc: Y.Doc): () => void {
  const pacer = pacerOf(editor)
  let timer: ReturnType<typeof setTimeout> | undefined
  let [previous, isTyping] = [editor.state, false]
  /** The state before the edits for which no period has been stored yet. */
  let unsettled: EditorState | undefined

  const store = (before: EditorState, after: EditorState): void => {
    const [old, text] = [before, after].map(labelledTextOf)
    if (old && text && editor.isEditable) readerOf(editor.state)?.storePeriod(doc, old, text)
  }
  const settle = (): void => {
    if (unsettled === undefined || readerOf(editor.state) === undefined) return
    if (editor.view.composing) return schedule()
    const before = unsettled
    unsettled = undefined
    if (isTyping) pacer.ran()
    store(before, editor.state)
  }
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(settle, isTyping || editor.view.composing ? pacer.delay() : 0)
  }
  const onStart = ({ transaction }: EditorEvents['beforeTransaction']): void => {
    if (!transaction.docChanged) return
    previous = editor.state
    // Enter and a key in a table are typing too.
    isTyping = typedBlock(transaction) !== null || (editor.isFocused && !transferOf(transaction))
  }
  const onWritten = ({ local, changedParentTypes }: Y.Transaction): void => {
    if (!local || !(changedParentTypes as Map<unknown, unknown>).has(doc.getXmlFragment(BODY))) return
    const first = unsettled === undefined ? previous : undefined
    unsettled ??= previous
    schedule()
    // The text before her first key has been read already, and she may close the page before the pause.
    if (first && !doc.getMap(FRONT).has(PERIOD_KEY))
      queueMicrotask(() => unsettled && !editor.view.composing && store(first, first))
  }
  editor.on('beforeTransaction', onStart)
  doc.on('afterTransaction', onWritten)
  editor.on('destroy', () => {
    unsettled = undefined
    doc.off('afterTransaction', onWritten)
  })
  return () => unsettled && schedule()
}

/** Is there from the first key, and waits for the reader. */
export const KeepPeriod = pluginExtension('keepPeriod', (editor) => {
  // Adding a plugin makes every view anew, so the keeper outlives its views.
  let resume: (() => void) | undefined
  return {
    key: periodKey,
    view: ({ state }) => {
      const doc = bindingOf(state)?.doc
      resume ??= doc && periodKeeper(editor, doc)
      resume?.()
      return {}
    },
  }
})
