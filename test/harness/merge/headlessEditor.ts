/** One editor on a Yjs document, without a browser or the app around it: for commands, keys and undo. */
import { Editor } from '@tiptap/core'
import { Fragment, Slice } from '@tiptap/pm/model'
import { EditorState, type Plugin } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { initProseMirrorDoc, ySyncPluginKey, yUndoPluginKey } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import { SafeUndo } from '../../../client/editor/yjs/safeUndo.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { BODY } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../ids.ts'
import {
  CarryAnswers,
  LineReading,
  MoveBlock,
  ReaderExtension,
  carrierKey,
  extensionsOf,
  insertBlocks,
  pasteFragment,
  periodKey,
  readLeftLines,
  readPasted,
  typedPlanOf,
} from './clientModules.ts'

const NEED_DOM = ['collaborationCaret', 'layOutInChunks', 'leaveByTab', 'lineStart', 'virtualKeyboard']
/** Their plugins start work when the view opens, as those of Yjs do. */
const PATCHES = ['ownCursor', 'writeBlock', 'safeUndo']

function docOf(source: string): Y.Doc {
  const doc = new Y.Doc()
  const { front, blocks } = readSource(source, testId)
  writeBlocks(doc, front, source === '' ? [{ id: testId(), kind: 'paragraph', text: '' }] : blocks)
  return doc
}

function forward(source: Y.Doc, target: Y.Doc): void {
  source.on('update', (update: Uint8Array, origin: unknown) => {
    if (origin !== 'remote') Y.applyUpdate(target, update, 'remote')
  })
}

export class HeadlessEditor {
  readonly editor: Editor
  readonly doc: Y.Doc
  private readonly view: EditorView

  /** The cursor starts at the beginning. No pause ends an undo step, so a busy machine changes nothing. */
  constructor(source: string | Y.Doc = '', { isWordsOnly = false } = {}) {
    const doc = typeof source === 'string' ? docOf(source) : source
    const extensions = [
      ...extensionsOf({ doc } as PlanSession, '', null, isWordsOnly),
      SafeUndo,
      ReaderExtension,
      LineReading,
      CarryAnswers,
      MoveBlock,
    ]
    const editor = new Editor({
      element: null,
      content: { type: 'doc', content: [{ type: 'paragraph' }] },
      enableCoreExtensions: { delete: false },
      extensions: extensions.filter(({ name }) => ![...NEED_DOM, ...PATCHES].includes(name)),
    })
    const unmounted = editor.view
    const view = {
      get state() {
        return unmounted.state
      },
      editable: true,
      dom: Object.assign(new EventTarget(), {
        ownerDocument: Object.assign(new EventTarget(), { getSelection: () => null }),
      }),
      dispatch: unmounted.dispatch.bind(null),
      updateState: (state: EditorState) => {
        const before = view.state
        unmounted.updateState(state)
        for (const one of views) one?.update?.(view, before)
      },
      nodeDOM: () => null,
      hasFocus: () => true,
      focus: () => undefined,
      endOfTextblock: (direction: string) => {
        const { parent, parentOffset } = view.state.selection.$from
        return parentOffset === (direction === 'backward' ? 0 : parent.content.size)
      },
    } as unknown as EditorView
    Object.defineProperty(editor, 'view', { value: view })
    const patches = extensions
      .filter(({ name }) => PATCHES.includes(name))
      .flatMap(({ config, options }) =>
        (config.addProseMirrorPlugins as () => Plugin[]).call({ editor, options }),
      )
    const content = initProseMirrorDoc(doc.getXmlFragment(BODY), editor.schema).doc
    unmounted.updateState(
      EditorState.create({ doc: content, plugins: [...editor.extensionManager.plugins, ...patches] }),
    )
    // In the app, the carets' provider keeps the id extension from giving ids when Yjs changes the text.
    Object.assign(Reflect.get(editor.storage, 'uniqueID') as object, { needsInitialIdGeneration: false })
    const views: ReturnType<NonNullable<Plugin['spec']['view']>>[] = []
    for (const plugin of [
      ...[ySyncPluginKey, yUndoPluginKey, carrierKey, periodKey].map((key) => key.get(view.state)),
      ...patches,
    ])
      if (plugin?.spec.view) views.push(plugin.spec.view(view))
    Object.assign(undoManagerOf(view.state) ?? {}, { captureTimeout: Infinity })
    this.editor = editor
    this.doc = doc
    this.view = view
  }

  /** A second editor of this text. Each gets the other's edits at once. */
  colleague(): HeadlessEditor {
    const doc = new Y.Doc()
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(this.doc))
    forward(doc, this.doc)
    forward(this.doc, doc)
    return new HeadlessEditor(doc)
  }

  /** A page that has only the stored text, as after a reload, or as a colleague who goes offline. */
  reopened(): HeadlessEditor {
    const doc = new Y.Doc()
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(this.doc))
    return new HeadlessEditor(doc)
  }

  /** Clicks outside the text, which ends the line that she was typing, and her undo step. */
  leave(): void {
    readLeftLines(this.editor, false)
    undoManagerOf(this.view.state)?.stopCapturing()
  }

  private announce(type: 'cut' | 'paste', { content }: Slice): void {
    const clipboardData = { getData: () => content.textBetween(0, content.size, '\n') }
    this.view.dom.dispatchEvent(Object.assign(new Event(type), { clipboardData }))
  }

  /** Deletes the selection, and returns it without its ids, as the clipboard does. */
  cut(): Slice {
    const { content, openStart, openEnd } = this.view.state.selection.content()
    this.announce('cut', this.view.state.selection.content())
    this.view.dispatch(this.view.state.tr.deleteSelection().setMeta('uiEvent', 'cut'))
    const nodes = content.content.map((node) => node.type.create({ ...node.attrs, id: null }, node.content))
    return new Slice(Fragment.from(nodes), openStart, openEnd)
  }

  /** Pastes what `cut` gave, or plain text from another program. */
  paste(pasted: Slice | string): void {
    const { editor, view } = this
    const line = (text: string) => editor.schema.node('paragraph', null, editor.schema.text(text))
    const slice =
      typeof pasted === 'string' ? new Slice(Fragment.from(pasted.split('\n').map(line)), 1, 1) : pasted
    undoManagerOf(view.state)?.stopCapturing()
    this.announce('paste', slice)
    const read =
      typeof pasted === 'string'
        ? readPasted(editor, { text: pasted, html: '' }, slice)
        : pasteFragment(editor, slice.content.content, { isOwn: true, isStructured: false })
    if (read === false) view.dispatch(view.state.tr.replaceSelection(slice).setMeta('uiEvent', 'paste'))
    else if (read !== true) insertBlocks(editor, read)
  }

  /** Selects `text` where it follows `prefix`. Without `text`, puts the cursor after `prefix`. */
  selectAfter(prefix: string, text = ''): void {
    let from = -1
    this.view.state.doc.descendants((node, position) => {
      const at = node.isTextblock ? node.textContent.indexOf(prefix + text) : -1
      if (from < 0 && at >= 0) from = position + 1 + at + prefix.length
    })
    if (from < 0) throw new Error(`not in the text: ${prefix}${text}`)
    this.editor.commands.setTextSelection({ from, to: from + text.length })
  }

  /** Types lines, one character at a time, with Enter between them. */
  type(...lines: string[]): void {
    const { view } = this
    for (const character of lines.join('\n')) {
      const { from, to } = view.state.selection
      const insert = () => view.state.tr.insertText(character, from, to)
      if (character === '\n') this.press('Enter')
      else if (
        !view.state.plugins.some((one) =>
          one.props.handleTextInput?.call(one, view, from, to, character, insert),
        )
      )
        view.dispatch(insert())
    }
  }

  /** Keys such as `Alt+ArrowUp`. Backspace, Delete and Home act as in a browser if no binding takes them. */
  press(...keys: string[]): void {
    const { view } = this
    for (const name of keys) {
      const key = name.split('+').at(-1)
      const event = { key, altKey: name.includes('Alt+'), shiftKey: name.includes('Shift+') } as KeyboardEvent
      if (view.state.plugins.some((one) => one.props.handleKeyDown?.call(one, view, event))) continue
      const { from } = view.state.selection
      if (key === 'ArrowUp') this.editor.commands.setTextSelection(view.state.selection.$from.before() - 1)
      else if (key === 'Backspace') view.dispatch(view.state.tr.delete(from - 1, from))
      else if (key === 'Delete') view.dispatch(view.state.tr.delete(from, from + 1))
      else if (key === 'Home') this.editor.commands.selectTextblockStart()
      else throw new Error(`nothing handles ${name}`)
    }
  }

  /** The text of each top-level block. */
  lines(): string[] {
    return this.view.state.doc.children.map(({ textContent }) => textContent)
  }

  /** The blocks as the page shows them: a line for each month heading, and each block's kind, months and number. */
  listing(): string[] {
    const { blocks = [], labels = [] } = typedPlanOf(this.view.state) ?? {}
    return blocks.flatMap(({ kind, level, months, text }, index) => {
      const { monthHeading = '', number = '' } = labels[index] ?? {}
      const line = `${kind}${level ?? months?.join() ?? ''} ${number.trim()}${text}`.trim()
      return monthHeading.trim() === '' ? [line] : [monthHeading.trim(), line]
    })
  }
}
