import type { Editor } from '@tiptap/core'
import type { KeyboardEvent } from 'react'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { isShortcut } from '../../lib/shortcuts.ts'

/** Undo and redo, in an element whose keys the editor does not get. */
export function onUndoKey(editor: Editor | null, event: KeyboardEvent): void {
  const { currentTarget, target, nativeEvent } = event
  const command = (['undo', 'redo'] as const).find((name) => isShortcut(nativeEvent, name))
  // A popover's events arrive through a portal.
  const isInside = target instanceof Node && currentTarget.contains(target)
  if (editor === null || !isInside || command === undefined) return
  event.preventDefault()
  event.stopPropagation()
  editor.commands[command]()
  // The next key must find the rows as they are now.
  planStoreOf(editor).flush()
}
