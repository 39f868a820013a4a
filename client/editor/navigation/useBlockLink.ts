import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'
import { BlockId } from '#shared/plan/ids.ts'
import { useFragment } from '../../lib/router.ts'
import { highlightRange, positionOf } from './findBlock.ts'

/** Highlights `text` in a block, or else the whole block. Returns false if the block is missing. */
function reveal(editor: Editor, block: BlockId, text: string | null): boolean {
  const position = positionOf(editor, block)
  const node = position === null ? null : editor.state.doc.nodeAt(position)
  if (node === null) return false
  // The separators are as long as the positions they stand for.
  const content = node.textBetween(0, node.content.size, '\n\n', '\n')
  const match = text !== null && content.includes(text) ? text : content
  highlightRange(editor, { block, start: content.indexOf(match), length: match.length })
  return true
}

/** Shows `#block=ID&text=WORDS` until the user starts editing. A cached text may lack the block until it syncs. */
export function useBlockLink(editor: Editor | null): void {
  const fragment = useFragment()
  useEffect(() => {
    const params = new URLSearchParams(fragment)
    const block = BlockId.safeParse(params.get('block')).data
    if (editor === null || block === undefined) return undefined
    let frame = 0
    const attempt = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        if (editor.isDestroyed || reveal(editor, block, params.get('text'))) editor.off('update', attempt)
      })
    }
    const stop = (): void => {
      cancelAnimationFrame(frame)
      editor.off('update', attempt).off('focus', stop)
      highlightRange(editor, null)
    }
    editor.on('update', attempt).on('focus', stop)
    attempt()
    return stop
  }, [editor, fragment])
}
