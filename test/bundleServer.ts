/**
 * Bundles the server, the CLI and their workers once per test run, because loading their modules one by one
 * takes most of a start. `program` in harness/programs.ts finds the result.
 */
import { dirname, join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'vite'

const ROOT = join(import.meta.dirname, '..')

/** Entries share their chunks, so a fixture that is preloaded patches the classes that the server uses. */
const ENTRIES = ['server/main.ts', 'server/cli/gongni.ts', 'test/fixtures/killedInCompaction.ts']

const outputName = (source: string): string => `${relative(ROOT, source)}.mjs`

/** Points worker URLs at the workers' bundles, and data files (migrations, dist/) at the checkout. */
const filePaths = (folder: string): Plugin => ({
  name: 'file-paths',
  enforce: 'pre',
  transform: {
    filter: { id: { exclude: /node_modules/ }, code: 'import.meta' },
    handler(code, id) {
      return code
        .replaceAll('import.meta.dirname', JSON.stringify(dirname(id)))
        .replaceAll(/new URL\('(.+\.ts)', import\.meta\.url\)/g, (_, path: string) => {
          const worker = join(dirname(id), path)
          const fileName = outputName(worker)
          this.emitFile({ type: 'chunk', id: worker, fileName, preserveSignature: 'allow-extension' })
          return `new URL(${JSON.stringify(pathToFileURL(join(folder, fileName)).href)})`
        })
    },
  },
})

/** Builds into `folder`, and points this process's children at the bundle and at a compile cache beside it. */
export async function bundleServer(folder: string): Promise<void> {
  await build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [filePaths(folder)],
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
