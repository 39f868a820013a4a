import { normalizePath, type Plugin } from 'vite'

const nulls = (...names: string[]): string => names.map((name) => `export const ${name} = null;`).join('')

/** Packages that the client never uses, and what stands in for each. */
const UNUSED: Readonly<Record<string, string>> = {
  // The StarterKit options that client/editor/extensions.ts turns off.
  '@tiptap/extension-blockquote': nulls('Blockquote'),
  '@tiptap/extension-code': nulls('Code'),
  '@tiptap/extension-code-block': nulls('CodeBlock'),
  '@tiptap/extension-horizontal-rule': nulls('HorizontalRule'),
  // client/editor/input/addresses.ts finds the links. The link extension calls `reset` in any case.
  linkifyjs: `${nulls('find', 'tokenize', 'registerCustomProtocol')}export const reset = () => undefined`,
  // Undo is Yjs's. TipTap calls these two in any case, and without its history they have no effect.
  '@tiptap/pm/history': `${nulls('history', 'undo', 'redo')}
    export const closeHistory = (transaction) => transaction
    export const isHistoryTransaction = () => false`,
}

/** The same for a package's own files, by the importing file and what it imports. */
const UNUSED_FILES: Readonly<Record<string, string>> = {
  // Every zod schema can write its JSON Schema, which only the server's OpenAPI document needs.
  'zod/v4/classic/schemas.js ../core/to-json-schema.js': `
    const missing = () => () => { throw new Error('the client is built without JSON Schema') }
    export { missing as createToJSONSchemaMethod, missing as createStandardJSONSchemaMethod }`,
  // lib0 declares validators for DOM nodes, which Yjs does not call.
  'lib0/dom.js ./schema.js': 'export const $custom = () => null',
}
const STUBS = { ...UNUSED, ...UNUSED_FILES }
const STUB = '\0unused:'

/** Keeps out of the first load what libraries import whether or not it is used. */
export const trimPackages = (): Plugin => ({
  name: 'gongni-trim-packages',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^(linkifyjs$|@tiptap\/|\..*schema\.js$)/ },
    handler(source, importer) {
      if (!importer?.includes('node_modules')) return null
      const file = `${normalizePath(importer).split('node_modules/').at(-1)} ${source}`
      const key = [source, file].find((one) => one in STUBS)
      return key === undefined ? null : STUB + key
    },
  },
  // Each schema also refers to the code that would write its JSON Schema.
  transform: {
    filter: { id: /\/zod\/v4\/classic\/schemas\.js$/ },
    handler: (code) => ({
      code: code.replaceAll(/^ *inst\._zod\.processJSONSchema = .*;$/gmu, ''),
      map: null,
    }),
  },
  load: {
    filter: { id: new RegExp(`^${STUB}`) },
    handler: (id) => STUBS[id.slice(STUB.length)],
  },
})
