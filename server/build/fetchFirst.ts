import { join } from 'node:path'
import { normalizePath, type Plugin, type ResolveModulePreloadDependenciesFn } from 'vite'

const IMPORT_CHUNK = normalizePath(join(import.meta.dirname, '../../client/lib/importChunk.ts'))
const VITE_HELPER = '\0vite/preload-helper.js'

/** Vite's list omits a chunk that has no dependencies, and may include the entry, which is already running. */
const resolveDependencies: ResolveModulePreloadDependenciesFn = (chunk, files, { hostType }) =>
  hostType === 'html'
    ? files
    : [...new Set([chunk, ...files])].filter((file) => !file.startsWith('assets/index-'))

/** Replaces the helper that Vite wraps around each `import()`, because browsers remember a failed `modulepreload` too. */
export const fetchFirst = (): Plugin => ({
  name: 'gongni-fetch-first',
  apply: 'build',
  enforce: 'pre',
  config: () => ({ build: { modulePreload: { polyfill: false, resolveDependencies } } }),
  load: {
    filter: { id: new RegExp(`^${VITE_HELPER}$`) },
    handler: () => `export { importChunk as __vitePreload } from ${JSON.stringify(IMPORT_CHUNK)}`,
  },
})
