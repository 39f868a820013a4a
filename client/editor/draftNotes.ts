import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'
import type * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import { dismissNote, readNotes, type StoredNote } from '#shared/text/draftNotes.ts'
import { FRONT } from '#shared/text/roots.ts'
import { blockMarkers, type BlockMarker, markerButton } from './blockMarkers.ts'
import { forEachTextBlock, inlineText, replaceText } from './commands/replaceText.ts'
import { positionOf } from './navigation/findBlock.ts'
import { bindingOf } from './yjs/binding.ts'
import './draftNotes.css'

const markers = blockMarkers('draftNotes')
export const DraftNotes = markers.extension

const markerOf = ({ block, kind, text, quote }: StoredNote, onReview: () => void): BlockMarker => ({
  block,
  quote,
  label: text,
  create: () =>
    kind === 'review'
      ? markerButton('draft-note', onReview)
      : Object.assign(document.createElement('span'), { className: 'draft-note' }),
})

/** Shows the notes of next year's draft beside their blocks. */
export function useDraftNotes(
  editor: Editor | null,
  doc: Y.Doc,
  isShown: boolean,
  onReview: () => void,
): void {
  useEffect(() => {
    if (editor === null) return undefined
    // Deferred: the binding must first render any body changes of the same Yjs transaction.
    const show = (): void =>
      queueMicrotask(() => {
        const notes = isShown ? readNotes(doc).filter(({ kind }) => kind !== 'reviewed') : []
        markers.set(
          editor,
          notes.map((note) => markerOf(note, onReview)),
        )
      })
    show()
    doc.getMap(FRONT).observe(show)
    return () => doc.getMap(FRONT).unobserve(show)
  }, [editor, doc, isShown, onReview])
}

export function markReviewed(editor: Editor, key: string): void {
  const doc = bindingOf(editor.state)?.doc
  if (doc) dismissNote(doc, key)
}

/** Replaces the first occurrence in the block. The note stays stored, so it returns after an undo. */
export function replaceQuote(editor: Editor, block: BlockId, quote: string, text: string): void {
  const position = positionOf(editor, block)
  if (position === null) return
  const end = position + (editor.state.doc.nodeAt(position)?.nodeSize ?? 0)
  const starts: number[] = []
  forEachTextBlock(editor.state.doc, (node, start) => {
    const index = start > position && start < end ? inlineText(node).indexOf(quote) : -1
    if (index >= 0) starts.push(start + index)
  })
  const [from] = starts
  if (from !== undefined) replaceText(editor, [{ from, to: from + quote.length, text }])
}
