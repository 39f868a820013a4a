/** Private API: depends on `Doc._transaction`, the binding's `mapping` and the order of listeners. */
import type { Node, ResolvedPos } from '@tiptap/pm/model'
import { type EditorState, type Selection, TextSelection } from '@tiptap/pm/state'
import { absolutePositionToRelativePosition, relativePositionToAbsolutePosition } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { bindingOf } from './binding.ts'
import { isLive, structContaining } from './items.ts'
import { PositionMap } from './positionMap.ts'

type SavedPosition = { $old: ResolvedPos; relative: Y.RelativePosition }
export type SavedSelection = { doc: Node; anchor: SavedPosition; head: SavedPosition }

function blockIdAt($position: ResolvedPos): unknown {
  for (let depth = $position.depth; depth > 0; depth--) {
    const id: unknown = $position.node(depth).attrs['id']
    if (typeof id === 'string') return id
  }
  return null
}

/** Saves a text selection before the Yjs document changes. */
export function saveSelection(state: EditorState): SavedSelection | null {
  const { selection, doc } = state
  const binding = bindingOf(state)
  if (!(selection instanceof TextSelection) || binding === undefined) return null
  const save = ($old: ResolvedPos): SavedPosition => ({
    $old,
    relative: absolutePositionToRelativePosition($old.pos, binding.type, binding.mapping),
  })
  return { doc, anchor: save(selection.$anchor), head: save(selection.$head) }
}

/** The saved selection after the change: by Yjs identity where that survives, otherwise by its words. */
export function restoreSelection(saved: SavedSelection, state: EditorState): Selection {
  const binding = bindingOf(state)
  if (binding === undefined) return state.selection
  let map: PositionMap | undefined
  const restore = ({ $old, relative }: SavedPosition): ResolvedPos => {
    const at = relativePositionToAbsolutePosition(binding.doc, binding.type, relative, binding.mapping)
    const $at = at === null || at < 0 || at > state.doc.content.size ? null : state.doc.resolve(at)
    const isInBlock = $at !== null && $at.parent.isTextblock && blockIdAt($at) === blockIdAt($old)
    const survives =
      relative.item === null
        ? $at?.parent.textContent.includes($old.parent.textContent) === true
        : isLive(structContaining(binding.doc, relative.item))
    if (isInBlock && survives) return $at
    map ??= new PositionMap(saved.doc, state.doc)
    return state.doc.resolve(map.find($old.pos) ?? (isInBlock ? $at.pos : map.nearest($old.pos)))
  }
  const [$anchor, $head] = [restore(saved.anchor), restore(saved.head)]
  // If one end was moved away, the range would cover blocks that the user never selected.
  const isTorn =
    map !== undefined &&
    state.doc.textBetween(Math.min($anchor.pos, $head.pos), Math.max($anchor.pos, $head.pos)).length >
      Math.abs(saved.head.$old.pos - saved.anchor.$old.pos) &&
    !$anchor.sameParent($head)
  return TextSelection.between(isTorn ? $head : $anchor, $head)
}
