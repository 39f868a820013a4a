/**
 * Bundles the client into one function of a page's globals. Each tab calls it, and so has modules of its own, as in a
 * browser. Tabs share only the libraries that keep no state, and `shared`.
 */
import { join } from 'node:path'
import { compileFunction } from 'node:vm'
import { build, type Plugin, type Rolldown } from 'vite'
import type * as exported from './client.ts'

export type Client = typeof exported

export type LoadClient = (globals: Record<string, unknown>) => Client

/** These libraries use timers, which must be the tab's. */
const BUNDLED = ['y-websocket', 'y-protocols']

/**
 * A run is too short to reach the real limit, so each seed sets its own, and compaction meets the faults too. The count
 * of compacted rows shows that this works.
 */
const rowLimit: Plugin = {
  name: 'row-limit',
  transform: (code) => code.replace(/(?<=const MAX_LOOSE_ROWS = )\d+/u, 'maxLooseRows'),
}

export async function bundleClient(): Promise<LoadClient> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    root: join(import.meta.dirname, '../../..'),
    plugins: [rowLimit],
    ssr: { noExternal: BUNDLED },
    build: {
      ssr: join(import.meta.dirname, 'client.ts'),
      write: false,
      rolldownOptions: {
        external: [/^#shared\//u],
        output: { format: 'cjs', codeSplitting: false },
      },
    },
  })) as Rolldown.RolldownOutput
  const [{ code, imports, dynamicImports }] = output
  const libraries = new Map<string, unknown>()
  for (const name of [...imports, ...dynamicImports])
    if (name !== output[0].fileName) libraries.set(name, { __esModule: true, ...(await import(name)) })

  let evaluate: ReturnType<typeof compileFunction> | undefined
  return (globals) => {
    const exports = {}
    evaluate ??= compileFunction(code, ['require', 'exports', ...Object.keys(globals)], {
      filename: 'client',
    })
    evaluate((name: string) => libraries.get(name), exports, ...Object.values(globals))
    return exports as Client
  }
}
