/** What has changed an editor's text since its comments were last looked up. */
import type { Editor, EditorEvents } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { changeBetween, type Kept, type TextRange, type TextChange } from '#shared/text/followWords.ts'
import { isLocalEdit, undoManagerOf } from '../yjs/binding.ts'
import { changeMapping } from '../yjs/changeMapping.ts'
import { passagesOfEditor } from './passages.ts'

/** The clipboard's words at one cut, without white space, since Windows changes the line breaks. */
export type ClipboardCut = { words: string }

export type LoggedEdit = {
  transaction: Transaction
  /** `direct` is a command that writes to Yjs, as a table edit or an accepted suggestion does. */
  kind: 'typed' | 'direct' | 'undo' | 'colleague'
  /** For `undo`, whether it is a redo. */
  isRedo: boolean
  cut?: ClipboardCut | undefined
  /** A paste has the cut that it ends, or null if its words come from elsewhere. */
  pasted?: ClipboardCut | null | undefined
}

const wordsOf = ({ clipboardData }: ClipboardEvent): string =>
  clipboardData?.getData('text/plain').replace(/\s/gu, '') ?? ''

function isInLine(text: Node, { from, to }: TextRange): boolean {
  const $from = text.resolve(from)
  return $from.parent.isTextblock && to <= $from.end()
}

function keptBy(transaction: Transaction): Kept[] {
  let kept: Kept[] = [{ from: 0, to: transaction.before.content.size, shift: 0 }]
  for (const map of changeMapping(transaction).maps) {
    const parts: Kept[] = []
    let [start, moved] = [0, 0]
    const keepUpTo = (end: number): void => {
      for (const { from, to, shift } of kept)
        parts.push({
          from: Math.max(from, start - shift),
          to: Math.min(to, end - shift),
          shift: shift + moved,
        })
    }
    map.forEach((oldStart, oldEnd, _newStart, newEnd) => {
      keepUpTo(oldStart)
      ;[start, moved] = [oldEnd, newEnd - oldEnd]
    })
    keepUpTo(Infinity)
    kept = parts.filter(({ from, to }) => from < to)
  }
  return kept
}

/** The texts are read only if commented words were touched, so that other typing costs next to nothing. */
export function changeOf({ transaction, kind }: LoggedEdit): TextChange {
  const { before, doc } = transaction
  if (kind === 'direct' || kind === 'undo')
    return changeBetween(passagesOfEditor(before), passagesOfEditor(doc))
  const kept = keptBy(transaction)
  const replaced = kept.flatMap((next, index) => {
    const last = kept[index - 1]
    if (last === undefined) return []
    const old = { from: last.to, to: next.from }
    const now = { from: last.to + last.shift, to: next.from + next.shift }
    return isInLine(before, old) && isInLine(doc, now) ? { old, now } : []
  })
  return {
    kept,
    replaced,
    get before() {
      return passagesOfEditor(before)
    },
    get after() {
      return passagesOfEditor(doc)
    },
  }
}

export function isKeystroke({ transaction: { steps, before }, kind, cut, pasted }: LoggedEdit): boolean {
  const [step, second] = steps
  if (kind !== 'typed' || !(step instanceof ReplaceStep) || second || cut || pasted !== undefined)
    return false
  const isInline = step.slice.content.content.every((node) => node.isInline)
  return isInline && isInLine(before, step)
}

export class EditLog {
  /** Off while the text has no comments: nothing would empty the log. */
  isOn = false
  private edits: LoggedEdit[] = []
  private clipboard: Pick<LoggedEdit, 'cut' | 'pasted'> = {}
  private lastCut: ClipboardCut = { words: '' }
  private readonly listening = new AbortController()

  /** `onReshaped` hears of her edits that are more than a keystroke, whose positions colleagues should get at once. */
  constructor(editor: Editor, doc: Y.Doc, onReshaped?: () => void) {
    let isHers = false
    const noteAuthor = ({ local }: Y.Transaction): void => void (isHers = local)
    const kindOf = (transaction: Transaction): LoggedEdit['kind'] => {
      if (isLocalEdit(transaction)) return 'typed'
      const meta = transaction.getMeta(ySyncPluginKey) as { isUndoRedoOperation?: boolean } | undefined
      return meta?.isUndoRedoOperation ? 'undo' : isHers ? 'direct' : 'colleague'
    }
    const record = ({ transaction, appendedTransactions }: EditorEvents['transaction']): void => {
      if (!this.isOn) return
      for (const one of [transaction, ...appendedTransactions].filter(({ docChanged }) => docChanged)) {
        const kind = kindOf(one)
        const isRedo = kind === 'undo' && undoManagerOf(editor.state)?.redoing === true
        const edit = { transaction: one, kind, isRedo, ...(kind !== 'colleague' && this.clipboard) }
        if (edit.cut) this.clipboard = {}
        this.edits.push(edit)
        if (kind !== 'colleague' && !isKeystroke(edit)) onReshaped?.()
      }
    }
    editor.on('transaction', record)
    doc.on('beforeObserverCalls', noteAuthor)
    const { signal } = this.listening
    signal.addEventListener('abort', () => {
      editor.off('transaction', record)
      doc.off('beforeObserverCalls', noteAuthor)
    })
    const { dom } = editor.view
    const first = { signal, capture: true }
    dom.addEventListener('cut', () => (this.clipboard = { cut: (this.lastCut = { words: '' }) }), first)
    // The editor's own listener has deleted the words and filled the clipboard by then.
    dom.addEventListener('cut', (event) => (this.lastCut.words = wordsOf(event)), { signal })
    dom.addEventListener(
      'paste',
      (event) => (this.clipboard = { pasted: wordsOf(event) === this.lastCut.words ? this.lastCut : null }),
      first,
    )
  }

  get hasHerEdits(): boolean {
    return this.edits.some(({ kind }) => kind !== 'colleague')
  }

  /** Empties the log. */
  take(): LoggedEdit[] {
    if (this.hasHerEdits) this.clipboard = {}
    return this.edits.splice(0)
  }

  destroy(): void {
    this.listening.abort()
  }
}
