/**
 * Bundles the server, the CLI and their workers once per test run, because loading their modules one by one
 * takes most of a start. `program` in harness/programs.ts finds the result.
 */
import { existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'vite'
import { filePaths } from '../server/build/filePaths.ts'

const ROOT = join(import.meta.dirname, '..')

/** Entries share their chunks, so a fixture that is preloaded patches the classes that the server uses. */
const ENTRIES = [
  'server/main.ts',
  'server/cli/gongni.ts',
  'server/plugins/office/launcher/launch.ts',
  'test/fixtures/killedInCompaction.ts',
].filter((entry) => existsSync(join(ROOT, entry)))

/** Builds into `folder`, and points this process's children at the bundle and at a compile cache beside it. */
export async function bundleServer(folder: string): Promise<void> {
  await build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [
      filePaths({
        fileName: (source) => `${relative(ROOT, source)}.mjs`,
        workerUrl: (fileName) => `new URL(${JSON.stringify(pathToFileURL(join(folder, fileName)).href)})`,
        // Data files stay in the checkout.
        dirname: (source) => JSON.stringify(source),
      }),
    ],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        input: Object.fromEntries(ENTRIES.map((entry) => [entry, join(ROOT, entry)])),
        // Piscina starts its threads from a file of its own.
        external: ['piscina'],
        output: {
          paths: { piscina: import.meta.resolve('piscina') },
          entryFileNames: '[name].mjs',
          chunkFileNames: '[name]-[hash].mjs',
          // Node writes its compile cache on exit, and most servers and threads are killed.
          footer: ({ isEntry }) => (isEntry ? "process.getBuiltinModule('module').flushCompileCache()" : ''),
        },
      },
    },
  })
  process.env['GONGNI_TEST_BUNDLE'] = folder
  process.env['NODE_COMPILE_CACHE'] = join(folder, 'compile-cache')
}
