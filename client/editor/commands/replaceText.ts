import type { Editor } from '@tiptap/core'
import { Fragment, type Node } from '@tiptap/pm/model'
import { Selection, type Transaction } from '@tiptap/pm/state'
import { Transform } from '@tiptap/pm/transform'
import type { TextEdit } from '#shared/text/punctuation.ts'

/** Marks a transaction that creates no block. The id check would take cubic time on a replaced document. */
export const KEEPS_IDS = 'keepsIds'

/** Above this product of edits and blocks, the document is replaced in one step. */
const MAX_STEPWISE = 200_000

/** A text block's text, with one character per position. */
export const inlineText = (block: Node): string => block.textBetween(0, block.content.size, undefined, '\n')

/** Visits each text block with the position of its first character. */
export function forEachTextBlock(doc: Node, visit: (block: Node, start: number) => void): void {
  doc.descendants((node, position) => {
    if (node.isTextblock) visit(node, position + 1)
    return !node.isTextblock
  })
}

/** New text takes the formatting of the first character that it replaces. */
function apply<T extends Transform>(tr: T, edits: readonly TextEdit[], start = 0): T {
  for (const { from, to, text } of edits.toReversed()) {
    const content = text === '' ? [] : tr.doc.type.schema.text(text, tr.doc.nodeAt(from - start)?.marks)
    tr.replaceWith(from - start, to - start, content)
  }
  return tr
}

function replaceDocument(tr: Transaction, edits: readonly TextEdit[]): Transaction {
  const { doc, selection } = tr
  const blocks: Node[] = []
  let next = 0
  doc.forEach((block, position) => {
    const first = next
    while ((edits[next]?.from ?? Infinity) < position + block.nodeSize) next += 1
    blocks.push(apply(new Transform(block), edits.slice(first, next), position + 1).doc)
  })
  tr.replaceWith(0, doc.content.size, Fragment.from(blocks))
  return tr.setSelection(Selection.near(tr.doc.resolve(Math.min(selection.from, tr.doc.content.size))))
}

/**
 * Applies sorted, disjoint edits; call it inside `asOneUndo`. The Yjs binding rewrites everything between a block's
 * first and last change, which would detach comments there, so each transaction changes a block only once.
 */
export function replaceText(editor: Editor, edits: readonly TextEdit[]): void {
  const begin = (): Transaction => editor.state.tr.setMeta(KEEPS_IDS, true).setMeta('preventAutolink', true)
  if (edits.length * Math.max(100, editor.state.doc.childCount) > MAX_STEPWISE) {
    editor.view.dispatch(replaceDocument(begin(), edits))
    return
  }
  const { doc } = editor.state
  let pending = [...Map.groupBy(edits, ({ from }) => doc.resolve(from).start()).values()]
  while (pending.length > 0) {
    const tr = apply(
      begin(),
      pending.flatMap((blockEdits) => blockEdits.splice(-1)),
    )
    editor.view.dispatch(tr)
    pending = pending
      .filter((blockEdits) => blockEdits.length > 0)
      .map((blockEdits) =>
        blockEdits.map(({ from, to, text }) => ({
          from: tr.mapping.map(from),
          to: tr.mapping.map(to, -1),
          text,
        })),
      )
  }
}
