import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { blockMarkers, markerButton } from './blockMarkers.ts'

type Markers = { blocks: readonly BlockId[]; label: string; onOpen: (block: BlockId) => void }

const markers = blockMarkers('conflictMarkers')

/** Shows a 同时修改 button beside each block that has an open conflict. */
export const ConflictMarkers = markers.extension

export function setConflictMarkers(editor: Editor, { blocks, label, onOpen }: Markers): void {
  const button = (block: BlockId): HTMLElement => markerButton('conflict-marker', () => onOpen(block))
  markers.set(
    editor,
    [...new Set(blocks)].map((block) => ({ block, label, create: () => button(block) })),
  )
}
