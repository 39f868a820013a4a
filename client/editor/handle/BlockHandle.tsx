import type { Editor } from '@tiptap/core'
import { GripVertical, Plus } from 'lucide-react'
import { useCallback, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import { indexById } from './blockRects.ts'
import { BlockMenu } from './BlockMenu.tsx'
import { insertBelow } from './insertBelow.ts'
import { useBlockDrag } from './useBlockDrag.ts'
import { useHandleTarget } from './useHandleTarget.ts'
import { Menu } from '../../ui/Menu.tsx'
import './handle.css'

type BlockHandleProps = { editor: Editor; onComment: (heading: BlockId) => void }

/**
 * The ＋ and ⋮⋮ buttons beside a block. ＋ inserts below. ⋮⋮ drags the block, and a click or Alt+Enter opens its
 * menu.
 */
export function BlockHandle({ editor, onComment }: BlockHandleProps) {
  const words = useMessages(editorWords)
  const [open, setOpen] = useState(false)
  const hasBegunComment = useRef(false)
  const openMenu = useCallback(() => {
    hasBegunComment.current = false
    setOpen(true)
  }, [])
  const comment = (heading: BlockId): void => {
    hasBegunComment.current = true
    onComment(heading)
  }
  const grip = useRef<HTMLButtonElement>(null)
  const box = useRef<HTMLDivElement>(null)
  const { block, id, top } = useHandleTarget(editor, box, open, openMenu)
  // Looked up on click, because remote edits may have moved the block since the last render.
  const currentIndex = (): number | null => (id === null ? block : indexById(editor, id))
  const { wasDragged, onPointerDown } = useBlockDrag(editor, block)
  return (
    <div
      ref={box}
      className="handle"
      role="group"
      aria-label={words.block}
      style={{ top }}
      data-shown={block !== null}
    >
      <button
        type="button"
        className="handle-button"
        aria-label={words.insertBelow}
        title={words.insertBelow}
        onClick={() => {
          const index = currentIndex()
          if (index !== null) insertBelow(editor, index)
        }}
      >
        <Plus size={18} aria-hidden />
      </button>
      <button
        ref={grip}
        type="button"
        className="handle-button handle-grip"
        aria-label={words.blockMenu}
        title={words.blockMenuTitle(keysLabel('blockMenu'))}
        aria-haspopup="menu"
        aria-expanded={open}
        onPointerDown={onPointerDown}
        onClick={() => {
          if (!wasDragged()) openMenu()
        }}
      >
        <GripVertical size={18} aria-hidden />
      </button>
      <Menu
        dense
        open={open}
        onOpenChange={setOpen}
        anchor={grip}
        align="start"
        aria-label={words.blockMenu}
        // Keys that are meant for the comment must not reach the text.
        finalFocus={() => !hasBegunComment.current && editor.view.dom}
      >
        {block !== null && (
          <BlockMenu index={block} editor={editor} currentIndex={currentIndex} onComment={comment} />
        )}
      </Menu>
    </div>
  )
}
