import type { Editor } from '@tiptap/core'
import { useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { useEditorEvent } from '../../editor/commands/useEditorEvent.ts'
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
  useEditorEvent(editor, 'moveMonth', setBlock)
  return block && <HeadingPopover key={block} {...{ editor, block }} onClose={() => setBlock(null)} />
}
