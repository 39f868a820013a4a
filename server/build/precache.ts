import type { Plugin } from 'vite'
import { type Release, RELEASE_META, RELEASE_PATH } from '#shared/wire/release.ts'

const MANUALS = ['guide/index.html', 'guide/en/index.html']

/** The manuals' images and the pages on hosting come from the server. */
const isKeptOffline = (file: string): boolean => !file.startsWith('guide/') || MANUALS.includes(file)

/** A short name for what a release consists of (FNV-1a, 32 bits); hashed file names make it tell releases apart. */
function nameOf(parts: readonly string[]): string {
  let hash = 0x811c9dc5
  for (const char of parts.join('\n')) hash = Math.imul(hash ^ (char.codePointAt(0) ?? 0), 0x01000193)
  return (hash >>> 0).toString(36)
}

/**
 * Builds client/sw/sw.ts to /sw.js, which must keep its name and stand alone, and writes this release's
 * list of files into it. For browsers without a service worker, the page and RELEASE_PATH name the release too.
 */
export const precache = (): Plugin => ({
  name: 'gongni-precache',
  apply: 'build',
  enforce: 'post',
  buildStart() {
    this.emitFile({ type: 'chunk', id: 'sw/sw.ts', fileName: 'sw.js' })
  },
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const worker = bundle['sw.js']
      if (worker?.type !== 'chunk') throw new Error('the service worker was not built')
      if (worker.imports.length > 0) throw new Error('the service worker shares a chunk with the app')
      const files = Object.keys(bundle)
        .filter((file) => file !== 'sw.js' && !file.endsWith('.map') && isKeptOffline(file))
        .toSorted()
      const pages = ['index.html', ...MANUALS]
        .map((name) => bundle[name])
        .map((page) => (page?.type === 'asset' ? String(page.source) : ''))
      const release = nameOf([...files, ...pages, worker.code])
      const list = files.map((file) => `/${file}`)
      worker.code = `const RELEASE=${JSON.stringify(release)},FILES=${JSON.stringify(list)};\n${worker.code}`

      const page = bundle['index.html']
      if (page?.type !== 'asset') throw new Error('the page was not built')
      const meta = `<meta name="${RELEASE_META}" content="${release}" />`
      page.source = String(page.source).replace('<title>', `${meta}\n    <title>`)
      const assets = list.filter((path) => path.startsWith('/assets/'))
      const source = JSON.stringify({ name: release, assets } satisfies Release)
      this.emitFile({ type: 'asset', fileName: RELEASE_PATH.slice(1), source })
    },
  },
})
