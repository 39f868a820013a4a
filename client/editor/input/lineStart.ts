import { isMacOS } from '@tiptap/core'
import { isImeKey } from '../../lib/ime.ts'
import { pluginExtension } from '../pluginExtension.ts'

const isLineStartKey = ({ key, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean =>
  !ctrlKey && !altKey && (isMacOS() ? key === 'ArrowLeft' && metaKey : key === 'Home' && !metaKey)

/**
 * Fixes Home at the end of a block. If the chips wrap to their own line, the browser takes that for the cursor's line
 * and does not move.
 */
export const LineStart = pluginExtension('lineStart', () => ({
  props: {
    handleKeyDown: (view, event) => {
      if (!isLineStartKey(event) || isImeKey(event)) return false
      const { $head } = view.state.selection
      if ($head.parentOffset === 0 || $head.parentOffset < $head.parent.content.size) return false
      const block = view.nodeDOM($head.before())
      if (!(block instanceof Element) || block.querySelector('.chips') === null) return false
      const selection = document.getSelection()
      const alter = event.shiftKey ? 'extend' : 'move'
      selection?.modify(alter, 'backward', 'character')
      selection?.modify(alter, 'backward', 'lineboundary')
      return true
    },
  },
}))
