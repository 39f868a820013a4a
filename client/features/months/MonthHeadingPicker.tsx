import type { Editor } from '@tiptap/core'
import { useEffect, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'

declare module '@tiptap/core' {
  interface EditorEvents {
    /** She asks to move the month that has this item. */
    moveMonth: BlockId
  }
}

const HeadingPopover = lazyDialog(() => import('./HeadingPopover.tsx'))

/** Opens the month picker for a whole month, from the menu of one of its items. */
export function MonthHeadingPicker({ editor }: { editor: Editor }) {
  const [block, setBlock] = useState<BlockId | null>(null)
  useEffect(() => {
    editor.on('moveMonth', setBlock)
    return () => void editor.off('moveMonth', setBlock)
  }, [editor])
  return block && <HeadingPopover key={block} {...{ editor, block }} onClose={() => setBlock(null)} />
}
