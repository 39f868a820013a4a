/**
 * Finds the core-js polyfills for the built-ins that bundled modules use and the target browsers lack, dependencies
 * included. The page loads them only in a browser that lacks one.
 *
 * Detection matches source text. It misses computed names (`list[name]()`), and iterator or typed-array methods in a file
 * that never shows the value's kind. Regular expression syntax, such as the `v` flag, is not polyfilled. The service
 * worker gets no polyfills, and the build fails if it needs one.
 */
import { hash } from 'node:crypto'
import { createRequire } from 'node:module'
import compat from 'core-js-compat'
import type { Plugin } from 'vite'
import { buildScript } from './loader.ts'
import { BROWSER_TARGETS } from './targets.ts'

const EXCLUDED = [
  // The targets have these. core-js would replace them with slower versions to fix edge cases.
  /^es\.(array\.(includes|push|splice)|typed-array\.set|regexp\.flags|json\.(parse|stringify))$/,
  /^es\.(object\.(freeze|is-frozen|from-entries)|string\.(replace|replace-all|search))$/,
  /^web\.(dom-exception\.stack|structured-clone|url|url-search-params(\.delete|\.has)?)$/,
  // Not a web standard.
  'web.immediate',
]

/** Their new members are static, so `URL.parse` is distinguished from `schema.parse` by the receiver. */
const STATIC_OWNERS = new Set(['error', 'json', 'math', 'object', 'promise', 'regexp', 'symbol', 'url'])

/** Iterator helpers are named like array methods, so they count only where a chain visibly starts at an iterator. */
const ITERATOR_CHAIN =
  /\bIterator\.\w+\(|\.((keys|values|entries)\(\)|matchAll\([^()]*\))\s*\.(?!next|then)\w+\(/

/** Patterns that must all match, derived from a core-js module name such as `es.array.to-sorted`. */
function usagePatterns(module: string): RegExp[] {
  const [, owner = '', member = 'constructor'] = module.replaceAll('-', '').split('.')
  // zod's `z.union()` is not a Set method.
  const call = new RegExp(`(?<!\\bz)\\.${member}[(<]`, 'i')
  if (owner === 'iterator') return member === 'constructor' ? [ITERATOR_CHAIN] : [ITERATOR_CHAIN, call]
  if (member === 'constructor') return [new RegExp(`\\b${owner}\\(`, 'i')]
  if (STATIC_OWNERS.has(owner) || member.startsWith('from'))
    return [new RegExp(`\\b${owner}\\.${member}\\b`, 'i')]
  if (owner === 'urlsearchparams') return [/searchParams/i, new RegExp(`\\.${member}\\b`)]
  if (owner === 'uint8array' && member.startsWith('to')) return [new RegExp(`\\.${member}\\([){]`, 'i')]
  return owner === 'typedarray' ? [/(8|16|32|64|Clamped)Array/, call] : [call]
}

const CANDIDATES = compat({
  targets: BROWSER_TARGETS,
  modules: 'core-js/stable',
  exclude: EXCLUDED,
}).list.map((module) => ({ module, patterns: usagePatterns(module) }))

/** The core-js modules that this source needs, in load order. */
export const polyfillsFor = (code: string): string[] =>
  CANDIDATES.filter(({ patterns }) => patterns.every((pattern) => pattern.test(code))).map(
    ({ module }) => module,
  )

const require = createRequire(import.meta.url)

const SOURCES = { id: { include: /\.[cm]?[jt]sx?$/, exclude: /node_modules\/core-js\// } }

/** The bundler resolves `require` in both module formats; an `import` would break CommonJS dependencies. */
const requireAll = (modules: readonly string[]): string =>
  modules
    .map((module) => `require(${JSON.stringify(require.resolve(`core-js/modules/${module}.js`))});`)
    .join('')

/** The global and its member that a core-js module adds. A wrong name only makes every browser load the polyfills. */
export function builtInOf(module: string): [owner: string, member: string] {
  const [, owner = '', member = 'constructor'] = module
    .replaceAll(/\b(url|json)\b/g, (word) => word.toUpperCase())
    .replace('.regexp.', '.RegExp.')
    .replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase())
    .split('.')
  return [owner === 'typedArray' ? 'Int8Array' : owner.replace(/^./, (first) => first.toUpperCase()), member]
}

/** A written script runs in the page's order, so before the app; an appended one would race with it. */
const loadIfLacking = (modules: readonly string[], file: string): string =>
  `if(${JSON.stringify(modules.map(builtInOf))}.some(([o,m])=>!(self[o]&&(m in self[o]||m in Object(self[o].prototype)))))` +
  `document.write('<script type="module" src="/${file}"><\\/script>')`

/** Writes the page's polyfills to a file of their own, and a test for them into the page. */
export function polyfills(): Plugin {
  const needs = new Map<string, string[]>()
  let test = ''
  return {
    name: 'gongni-polyfills',
    apply: 'build',
    // Before types are stripped: an annotation may be the only mention of a typed array.
    enforce: 'pre',
    transform: { filter: SOURCES, handler: (code, id) => void needs.set(id, polyfillsFor(code)) },
    async generateBundle(_options, bundle) {
      const neededBy = (name: string): string[] => {
        const file = bundle[name]
        return file?.type === 'chunk' ? file.moduleIds.flatMap((id) => needs.get(id) ?? []) : []
      }
      if (neededBy('sw.js').length > 0)
        throw new Error(`the service worker needs ${neededBy('sw.js').join()}`)
      const used = new Set(Object.keys(bundle).flatMap(neededBy))
      const modules = CANDIDATES.map(({ module }) => module).filter((module) => used.has(module))
      const source = await buildScript('polyfills.cjs', 'es2020', requireAll(modules))
      const fileName = `assets/polyfills-${hash('sha256', source).slice(0, 8)}.js`
      this.emitFile({ type: 'asset', fileName, source })
      test = loadIfLacking(modules, fileName)
    },
    transformIndexHtml: {
      order: 'post',
      handler: (html) =>
        html.replace('<script type="module"', (app) => `<script>${test}</script>\n    ${app}`),
    },
  }
}

/** A web worker has no page to test the browser, so each of its modules gets the polyfills that it needs. */
export const workerPolyfills = (): Plugin => ({
  name: 'gongni-polyfills',
  apply: 'build',
  enforce: 'pre',
  transform: {
    filter: SOURCES,
    handler(code) {
      const header = requireAll(polyfillsFor(code))
      return header === '' ? null : { code: header + code, map: null }
    },
  },
})
