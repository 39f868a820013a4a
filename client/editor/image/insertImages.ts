import type { Editor } from '@tiptap/core'
import { TextSelection } from '@tiptap/pm/state'
import { FileError } from '#shared/plan/files/file.ts'
import { imageAttrs, type ImageAttrs } from '#shared/plan/blocks/image.ts'
import { NODES } from '#shared/text/schema.ts'
import { IMAGE_ACCEPT, readUpload } from '../../ui/files/readUpload.ts'
import { fileWords } from '../../ui/files/messages.ts'
import { messagesNow } from '../../i18n/messages.ts'
import type { PlanFiles } from '../../sync/files/planFiles.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo } from '../yjs/undo.ts'

declare module '@tiptap/core' {
  interface Storage {
    image: { files: PlanFiles }
  }
  interface EditorEvents {
    imagesRejected: { messages: readonly string[] }
  }
}

/** Inserts beside the current block, because splitting a goal or monthly item would make two of it. */
function insertImageNodes(editor: Editor, images: readonly ImageAttrs[]): void {
  const { tr, schema, selection } = editor.state
  const { $to } = selection
  const nodes = images.map((attrs) => schema.node(NODES.image, attrs))
  const isInText = $to.parent.isTextblock
  const start = !isInText ? $to.pos : $to.parentOffset === 0 ? $to.before() : $to.after()
  const end = start + nodes.length
  tr.insert(start, nodes)
  if (!tr.doc.nodeAt(end)?.isTextblock) tr.insert(end, schema.node(NODES.paragraph))
  editor.view.dispatch(tr.setSelection(TextSelection.create(tr.doc, end + 1)).scrollIntoView())
}

/** Inserts the acceptable files at the cursor and reports the others. */
export async function insertImages(editor: Editor, picked: readonly File[]): Promise<void> {
  const words = messagesNow(fileWords)
  const { files } = editor.storage.image
  const images: ImageAttrs[] = []
  const messages: string[] = []
  for (const source of picked) {
    try {
      const file = await readUpload(source, 'image')
      await files.add(file)
      images.push(imageAttrs(file, newBlockId()))
    } catch (cause) {
      messages.push(
        words.notAdded(source.name) + words.problems[cause instanceof FileError ? cause.problem : 'damaged'],
      )
    }
  }
  if (editor.isDestroyed || !editor.isEditable) return
  editor.emit('imagesRejected', { messages })
  editor.view.focus()
  if (images.length > 0) asOneUndo(editor, () => insertImageNodes(editor, images))
}

const PICKER_ID = 'image-picker'

/** Opens the file picker, which on a phone also offers the camera. */
export function pickImage(editor: Editor): void {
  document.getElementById(PICKER_ID)?.remove()
  const input = document.createElement('input')
  Object.assign(input, { id: PICKER_ID, type: 'file', accept: IMAGE_ACCEPT, multiple: true, hidden: true })
  input.addEventListener(
    'change',
    () => void insertImages(editor, [...(input.files ?? [])]).finally(() => input.remove()),
  )
  // iOS may not fire `change` on a detached input.
  document.body.appendChild(input).click()
}
