/** The `app` folder of the download, which is the same on every system but for Node itself. */
import { cpSync, globSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { build, normalizePath } from 'vite'
import manifest from '../../../../package.json' with { type: 'json' }
import { filePaths } from '../../../build/filePaths.ts'
import { LicenceNotices } from '../../../build/notices.ts'

export const PACKAGE_ROOT = join(import.meta.dirname, '../../../..')

const fromRoot = (path: string): string => normalizePath(relative(PACKAGE_ROOT, path))

/**
 * Bundles the server into `app/lib`: Windows takes minutes to unpack and scan a node_modules folder. The client, the
 * SQL files and the Caddyfile keep their places in the checkout. Returns the server's licence notices.
 */
export async function buildApp(app: string, client: string | undefined): Promise<string> {
  const notices = new LicenceNotices()
  await build({
    configFile: false,
    root: PACKAGE_ROOT,
    logLevel: 'warn',
    plugins: [
      filePaths({
        fileName: (source) => `${fromRoot(source).replaceAll('/', '-').slice(0, -'.ts'.length)}.js`,
        workerUrl: (fileName) => `new URL('./${fileName}', import.meta.url)`,
        dirname: (folder) => `(import.meta.dirname + '/../${fromRoot(folder)}')`,
      }),
      notices.collect(),
    ],
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: join(app, 'lib'),
      emptyOutDir: true,
      rolldownOptions: {
        input: {
          launch: join(PACKAGE_ROOT, 'server/plugins/office/launcher/launch.ts'),
          gongni: join(PACKAGE_ROOT, 'server/plugins/office/launcher/command.ts'),
        },
        // Piscina starts its threads from a file of its own.
        external: ['piscina'],
        checks: { pluginTimings: false },
        output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
      },
    },
  })
  notices.add(join(PACKAGE_ROOT, 'node_modules/piscina'))
  const copied = ['server/**/{*.sql,Caddyfile}', 'node_modules/piscina/{package.json,dist/**/*.{js,mjs}}']
  for (const file of globSync(copied, { cwd: PACKAGE_ROOT }))
    cpSync(join(PACKAGE_ROOT, file), join(app, file))

  const dist = join(app, 'dist')
  if (client === undefined)
    await build({
      configFile: join(PACKAGE_ROOT, 'vite.config.ts'),
      root: join(PACKAGE_ROOT, 'client'),
      logLevel: 'warn',
      build: { outDir: dist },
    })
  else cpSync(client, dist, { recursive: true })

  const { name, version } = manifest
  writeFileSync(
    join(app, 'package.json'),
    JSON.stringify({ name, version, type: 'module', builtAt: Date.now() }),
  )
  return notices.text()
}
