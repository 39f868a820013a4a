/**
 * Builds lib/, the content of the npm package: Node does not run TypeScript under node_modules.
 * It mirrors the checkout (server/, shared/, dist/), so relative paths work in both.
 */
import { execSync } from 'node:child_process'
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Output goes to stderr, because scripts read the file name that `npm pack` prints. */
const run = (command: string): void => void execSync(command, { stdio: ['ignore', 2, 2] })

rmSync('lib', { recursive: true, force: true })
run('tsc -p server/build/tsconfig.package.json')

// tsc rewrites imports, but not the URLs of workers.
for (const file of globSync('lib/server/**/*.js')) {
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/\.ts(?=',\s*import\.meta\.url)/g, '.js'))
}
// Nor does it rewrite `#shared/*.ts`, so the package maps it to the compiled files.
writeFileSync(
  'lib/package.json',
  JSON.stringify({ type: 'module', imports: { '#shared/*.ts': './shared/*.js' } }),
)
for (const file of globSync('server/**/*.sql')) cpSync(file, join('lib', file))

run('vite build --logLevel warn --outDir ../lib/dist')
