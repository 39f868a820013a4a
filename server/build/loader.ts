import { join } from 'node:path'
import { build, type Plugin } from 'vite'

function virtualEntry(source: string): Plugin {
  const entry = '\0entry.cjs'
  return {
    name: 'gongni-virtual-entry',
    enforce: 'pre',
    resolveId: (_id, importer) => (importer === undefined ? entry : null),
    load: (id) => (id === entry ? source : null),
  }
}

/** Builds a file of the client, with its imports, into one classic script. With `source`, the file need not exist. */
export async function buildScript(file: string, target: string, source?: string): Promise<string> {
  const entry = join(import.meta.dirname, '../../client', file)
  const built = await build({
    configFile: false,
    logLevel: 'warn',
    plugins: source === undefined ? [] : [virtualEntry(source)],
    build: { write: false, target, lib: { entry, formats: ['iife'], name: 'script' } },
  })
  const [result] = [built].flat()
  if (result === undefined || !('output' in result)) throw new Error(`${file} was not built`)
  return result.output[0].code
}

/** Inlines client/sw/loader.ts before the page's own script and stylesheet, whose failures it must see. */
export const loader = (): Plugin => ({
  name: 'gongni-loader',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    async handler(html) {
      const script = (await buildScript('sw/loader.ts', 'es2020')).trim()
      return html.replace('</title>', () => `</title>\n    <script>${script}</script>`)
    },
  },
})
