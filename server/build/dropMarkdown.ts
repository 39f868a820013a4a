import { parseSync, type Plugin, Visitor } from 'vite'

const HANDLERS = new Set(['parseMarkdown', 'renderMarkdown', 'markdownTokenizer'])

/** Empties each Markdown handler of an extension, so that the bundler can drop the code behind it. */
export function withoutMarkdown(code: string, file: string): string {
  let result = code
  new Visitor({
    Property({ key, start, end }) {
      if (key.type !== 'Identifier' || !HANDLERS.has(key.name)) return
      result = result.slice(0, start) + '...{}'.padEnd(end - start) + result.slice(end)
    },
  }).visit(parseSync(file, code).program)
  return result
}

/** Only `@tiptap/markdown` calls those handlers. Gongni reads and writes Markdown itself. */
export const dropMarkdown = (): Plugin => ({
  name: 'gongni-drop-markdown',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: { id: /\/node_modules\/@tiptap\/extension-[^/]+\/dist\/.*\.js$/, code: 'Markdown' },
    handler: (code, id) => ({ code: withoutMarkdown(code, id), map: null }),
  },
})
