/**
 * Builds lib/, the content of the npm package: Node does not run TypeScript under node_modules.
 * It mirrors the checkout (server/, shared/, dist/), so relative paths work in both.
 */
import { execSync } from 'node:child_process'
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Output goes to stderr, because scripts read the file name that `npm pack` prints. */
const run = (command: string): void => void execSync(command, { stdio: ['ignore', 2, 2] })

rmSync('lib', { recursive: true, force: true })
run('tsc -p server/build/tsconfig.package.json')

// tsc rewrites relative imports, but not `#shared/*` or the URLs of workers.
for (const file of globSync('lib/{server,shared}/**/*.js')) {
  const code = readFileSync(file, 'utf8')
    .replaceAll(/(['"]#shared\/[\w/.-]+)\.ts(?=['"])/g, '$1.js')
    .replaceAll(/\.ts(?=',\s*import\.meta\.url)/g, '.js')
  writeFileSync(file, code)
}
writeFileSync('lib/package.json', JSON.stringify({ type: 'module', imports: { '#shared/*': './shared/*' } }))
for (const file of globSync('server/**/{*.sql,Caddyfile}')) cpSync(file, join('lib', file))

// Only the declarations that the library's entry reaches are shipped, so that other files stay private.
run('tsc -p server/build/tsconfig.types.json')
const declared = new Set([join('server', 'library', 'index')])
for (const module of declared) {
  const types = readFileSync(join('lib/types', `${module}.d.ts`), 'utf8').replaceAll(
    /(?<=['"])([#.][\w/.-]+)\.ts(?=['"])/g,
    (_match, path: string) => {
      declared.add(path.startsWith('#') ? join(path.slice(1)) : join(dirname(module), path))
      return `${path}.js`
    },
  )
  writeFileSync(join('lib', `${module}.d.ts`), types)
}
rmSync('lib/types', { recursive: true })

run('vite build --logLevel warn --outDir ../lib/dist')
