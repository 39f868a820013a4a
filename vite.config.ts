import { join } from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { chunkGroups } from './server/build/chunks.ts'
import { compileHints } from './server/build/compileHints.ts'
import { dropDescriptions } from './server/build/dropDescriptions.ts'
import { dropMarkdown } from './server/build/dropMarkdown.ts'
import { fetchFirst } from './server/build/fetchFirst.ts'
import { guide } from './server/build/guide.ts'
import { loader } from './server/build/loader.ts'
import { LicenceNotices } from './server/build/notices.ts'
import { oldBrowsers } from './server/build/oldBrowsers.ts'
import { polyfills, workerPolyfills } from './server/build/polyfills.ts'
import { precache } from './server/build/precache.ts'
import { precompress } from './server/build/precompress.ts'
import { BROWSER_TARGETS } from './server/build/targets.ts'
import { traditional } from './server/build/traditional.ts'
import { trimPackages } from './server/build/trimPackages.ts'

/** Puts client/lib/zod.ts in zod's place in what is built; tests take zod as the server does. */
const ownZod: Plugin = {
  name: 'own-zod',
  apply: 'build',
  config: () => ({
    resolve: { alias: [{ find: /^zod$/, replacement: join(import.meta.dirname, 'client/lib/zod.ts') }] },
  }),
}

const notices = new LicenceNotices()

/** The client is built from client/ to dist/. */
export default defineConfig({
  root: 'client',
  plugins: [
    traditional(),
    react(),
    ownZod,
    dropDescriptions(),
    dropMarkdown(),
    trimPackages(),
    fetchFirst(),
    compileHints(),
    polyfills(),
    guide(),
    oldBrowsers(),
    loader(),
    precache(),
    precompress(),
    notices.collect(),
    notices.write(),
  ],
  resolve: {
    alias: {
      // For the .doc reader.
      stream: 'readable-stream',
    },
  },
  worker: {
    // So that the import worker loads jschardet only for a text file.
    format: 'es',
    plugins: () => [traditional(), dropDescriptions(), workerPolyfills(), notices.collect()],
    rolldownOptions: { checks: { pluginTimings: false } },
  },
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    target: Object.entries(BROWSER_TARGETS).map(([browser, version]) => browser + version),
    // A chunk's own stylesheet is not requested again after a failed load, so there is only one.
    cssCodeSplit: false,
    // The largest chunk is the reader, which loads after the editor.
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      checks: { pluginTimings: false },
      // TipTap's packages create extensions that Gongni does not use, such as task lists.
      treeshake: { manualPureFunctions: ['Extension.create', 'Mark.create', 'Node.create'] },
      output: { codeSplitting: { groups: chunkGroups() } },
    },
  },
})
