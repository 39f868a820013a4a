import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'

const LATE_LINKIFY = normalizePath(join(import.meta.dirname, '../../client/editor/schema/lateLinkify.ts'))

const nulls = (...names: string[]): string => names.map((name) => `export const ${name} = null;`).join('')

/** Packages behind the StarterKit options that client/editor/extensions.ts turns off, and what stands in for each. */
const UNUSED: Readonly<Record<string, string>> = {
  '@tiptap/extension-blockquote': nulls('Blockquote'),
  '@tiptap/extension-code': nulls('Code'),
  '@tiptap/extension-code-block': nulls('CodeBlock'),
  '@tiptap/extension-horizontal-rule': nulls('HorizontalRule'),
  // Undo is Yjs's. TipTap calls these two in any case, and without its history they have no effect.
  '@tiptap/pm/history': `${nulls('history', 'undo', 'redo')}
    export const closeHistory = (transaction) => transaction
    export const isHistoryTransaction = () => false`,
}
const STUB = '\0unused:'

/** Keeps out of the editor's chunk what TipTap imports whether or not it is used. */
export const trimEditor = (): Plugin => ({
  name: 'gongni-trim-editor',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^(linkifyjs$|@tiptap\/)/ },
    handler(source, importer) {
      if (!importer?.includes('node_modules')) return null
      if (source === 'linkifyjs') return LATE_LINKIFY
      return source in UNUSED ? STUB + source : null
    },
  },
  load: {
    filter: { id: new RegExp(`^${STUB}`) },
    handler: (id) => UNUSED[id.slice(STUB.length)],
  },
})
