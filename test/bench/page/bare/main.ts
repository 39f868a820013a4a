/** The yardstick of the page benchmark: TipTap with Collaboration and nothing else. `?text=NAME` names its text. */
import { Editor } from '@tiptap/core'
import { Collaboration } from '@tiptap/extension-collaboration'
import { StarterKit } from '@tiptap/starter-kit'
import * as Y from 'yjs'

const response = await fetch(`/texts/${new URLSearchParams(location.search).get('text')}`)
const document = new Y.Doc()
Y.applyUpdate(document, new Uint8Array(await response.arrayBuffer()))

export const editor = new Editor({
  element: globalThis.document.querySelector('#editor'),
  extensions: [StarterKit.configure({ undoRedo: false }), Collaboration.configure({ document })],
})
