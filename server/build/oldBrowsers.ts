import { hash } from 'node:crypto'
import type { Plugin } from 'vite'
import { PLAIN_SETTINGS } from '#shared/wire/routes/server.ts'
import { buildScript } from './loader.ts'

const QR_CODE = 'unsupported-qr.js'

/** Every browser runs this, Internet Explorer included, so it stays tiny and plain. */
const LOADER_SOURCE = `var notice = document.getElementById('unsupported')
if (notice && notice.offsetHeight > 0) {
  document.head.appendChild(document.createElement('script')).src = '/${QR_CODE}'
  if (location.pathname === '/settings' && location.hash) location.replace('${PLAIN_SETTINGS}?key=' + location.hash.slice(1))
  else if (location.hostname === '127.0.0.1') document.getElementById('unsupported-server').removeAttribute('hidden')
}
`
/** Among the assets, so that it is cached for good. */
const LOADER = `assets/unsupported-${hash('sha256', LOADER_SOURCE).slice(0, 8)}.js`

/** Adds the ways out of the notice for unsupported browsers: a QR code, and the plain 设置. They may fail to parse the app, so it is built apart. */
export const oldBrowsers = (): Plugin => ({
  name: 'gongni-old-browsers',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) =>
      html.includes('id="unsupported"')
        ? [{ tag: 'script', attrs: { src: `/${LOADER}`, async: true }, injectTo: 'body' }]
        : [],
  },
  async buildStart() {
    this.emitFile({ type: 'asset', fileName: LOADER, source: LOADER_SOURCE })
    this.emitFile({ type: 'asset', fileName: QR_CODE, source: await buildScript('unsupported.ts', 'es2015') })
  },
})
