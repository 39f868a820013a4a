/** What has changed an editor's text since its comments were last looked up. */
import type { Editor, EditorEvents } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { Mapping } from '@tiptap/pm/transform'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import { isLocalEdit } from '../yjs/binding.ts'
import { changeMapping } from '../yjs/changeMapping.ts'

export type Edits = {
  /** Through everyone's changes. */
  mapping: Mapping
  /** If others have edited too, the ids of the blocks that she has changed, added or removed. */
  herBlocks: Set<unknown> | null
  isUndo: boolean
  /** The clipboard's words, if she has cut or pasted. */
  cut?: string | undefined
  pasted?: string | undefined
}

const isUndo = (transaction: Transaction): boolean =>
  (transaction.getMeta(ySyncPluginKey) as { isUndoRedoOperation?: boolean } | undefined)
    ?.isUndoRedoOperation === true

const isHers = (transaction: Transaction): boolean => isLocalEdit(transaction) || isUndo(transaction)

/** Without white space, since Windows changes the line breaks. */
const wordsOf = ({ clipboardData }: ClipboardEvent): string =>
  clipboardData?.getData('text/plain').replace(/\s/gu, '') ?? ''

function changedBlocks({ before, doc }: Transaction): unknown[] {
  const start = before.content.findDiffStart(doc.content)
  const end = before.content.findDiffEnd(doc.content)
  if (start === null || end === null) return []
  const ids: unknown[] = []
  for (const [text, to] of [
    [before, end.a],
    [doc, end.b],
  ] as const)
    text.nodesBetween(Math.min(start, to), Math.max(start, to), (node) => void ids.push(node.attrs['id']))
  return ids
}

export class EditLog {
  /** Off while the text has no comments: nothing would empty the log. */
  isOn = false
  private transactions: Transaction[] = []
  private clipboard: Pick<Edits, 'cut' | 'pasted'> = {}
  private readonly listening = new AbortController()

  constructor(editor: Editor) {
    const record = ({ transaction, appendedTransactions }: EditorEvents['transaction']): void => {
      if (this.isOn)
        this.transactions.push(...[transaction, ...appendedTransactions].filter((one) => one.docChanged))
    }
    const { dom } = editor.view
    const { signal } = this.listening
    editor.on('transaction', record)
    signal.addEventListener('abort', () => editor.off('transaction', record))
    // The editor's own listener has filled the clipboard by then.
    dom.addEventListener('cut', (event) => (this.clipboard.cut = wordsOf(event)), { signal })
    dom.addEventListener('paste', (event) => (this.clipboard.pasted = wordsOf(event)), {
      signal,
      capture: true,
    })
  }

  get hasHerEdits(): boolean {
    return this.transactions.some(isHers)
  }

  /** Empties the log. Null if she has changed nothing. */
  take(): Edits | null {
    const { transactions, clipboard } = this
    this.transactions = []
    this.clipboard = {}
    const hers = transactions.filter(isHers)
    if (hers.length === 0) return null
    const mapping = new Mapping()
    for (const one of transactions) mapping.appendMapping(changeMapping(one))
    return {
      ...clipboard,
      mapping,
      herBlocks: hers.length < transactions.length ? new Set(hers.flatMap(changedBlocks)) : null,
      isUndo: hers.some(isUndo),
    }
  }

  destroy(): void {
    this.listening.abort()
  }
}
