import type { Plugin } from 'vite'

/** The chunks that must run before a plan takes its first key (chunks.ts). */
const FIRST_CHUNKS = new Set(['index', 'common', 'editor'])

/**
 * Opening a plan calls many functions for the first time, and the main thread would stop to compile each. This comment
 * makes Chromium compile them on another thread while the file loads. That includes the functions that never run, so
 * later chunks go without it.
 */
export const compileHints = (): Plugin => ({
  name: 'gongni-compile-hints',
  apply: 'build',
  generateBundle: {
    // The comment counts only before any code, and Vite puts its list of preloads above a banner.
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && FIRST_CHUNKS.has(file.name))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
    },
  },
})
