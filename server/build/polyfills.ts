/**
 * Adds core-js polyfills to each bundled module that uses a built-in the target browsers lack, dependencies included.
 * Injecting by usage keeps a polyfill in the chunk that needs it; the full set would not fit the first-load budget.
 */
import { createRequire } from 'node:module'
import compat from 'core-js-compat'
import type { Plugin } from 'vite'
import { TARGETS } from './targets.ts'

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

const CANDIDATES = compat({ targets: TARGETS, modules: 'core-js/stable', exclude: EXCLUDED }).list.map(
  (module) => ({ module, patterns: usagePatterns(module) }),
)

/** The core-js modules that this source needs, in load order. */
export const polyfillsFor = (code: string): string[] =>
  CANDIDATES.filter(({ patterns }) => patterns.every((pattern) => pattern.test(code))).map(
    ({ module }) => module,
  )

const require = createRequire(import.meta.url)

export const polyfills = (): Plugin => ({
  name: 'gongni-polyfills',
  apply: 'build',
  // Before types are stripped: an annotation may be the only mention of a typed array.
  enforce: 'pre',
  transform: {
    filter: { id: { include: /\.[cm]?[jt]sx?$/, exclude: /node_modules\/core-js\// } },
    handler(code) {
      const modules = polyfillsFor(code)
      if (modules.length === 0) return null
      // The bundler resolves `require` in both module formats; an `import` would break CommonJS dependencies.
      const header = modules.map(
        (module) => `require(${JSON.stringify(require.resolve(`core-js/modules/${module}.js`))});`,
      )
      return { code: header.join('') + code, map: null }
    },
  },
})
