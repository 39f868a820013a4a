import { Extension } from '@tiptap/core'
import { Plugin } from '@tiptap/pm/state'
import { isImeKey } from '../../lib/ime.ts'

/** Esc followed by Tab or Shift+Tab moves focus out of the editor, even where Tab is bound (WCAG 2.1.2, RULES T9). */
export const TabOut = Extension.create({
  name: 'leaveByTab',
  priority: 2000,
  addProseMirrorPlugins() {
    let leaving = false
    return [
      new Plugin({
        props: {
          handleDOMEvents: {
            keydown: (_view, event) => {
              if (isImeKey(event) || event.key === 'Shift') return false
              // Returning true skips the editor's handlers and keeps the browser default.
              const leaves = leaving && event.key === 'Tab'
              leaving = event.key === 'Escape'
              return leaves
            },
          },
        },
      }),
    ]
  },
})
