import { Extension, findChildren } from '@tiptap/core'
import { NODES } from '#shared/text/schema.ts'

/**
 * When `EditorContent` mounts, it replaces all node views, so ProseMirror draws and lays out the text a second time.
 * Only images need that: React renders them, and until then they are placeholders.
 */
export const DrawOnce = Extension.create({
  name: 'drawOnce',
  onBeforeCreate() {
    const { editor } = this
    const createNodeViews = editor.createNodeViews.bind(editor)
    editor.createNodeViews = () => {
      // `EditorContent` removes the views when it unmounts, and may mount again.
      const hasViews = Object.keys(editor.view.props.nodeViews ?? {}).length > 0
      const images = findChildren(editor.state.doc, ({ type }) => type.name === NODES.image)
      if (!hasViews || images.length > 0) createNodeViews()
    }
  },
})
