import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { serve } from '@hono/node-server'
import { serveStatic } from '@hono/node-server/serve-static'
import { Hono } from 'hono'
import { build } from 'vite'
import * as Y from 'yjs'
import { precompress } from '../../../server/build/precompress.ts'
import type { Caddy } from './caddy.ts'

export type BareServer = AsyncDisposable & {
  /** Adds a text with one paragraph per line, and returns the address of its editor. */
  add: (text: string) => string
}

function updateOf(text: string): Uint8Array<ArrayBuffer> {
  const doc = new Y.Doc()
  const paragraphs = text.split('\n').map((line) => {
    const paragraph = new Y.XmlElement('paragraph')
    paragraph.insert(0, [new Y.XmlText(line)])
    return paragraph
  })
  doc.getXmlFragment('default').push(paragraphs)
  return new Uint8Array(Y.encodeStateAsUpdate(doc))
}

/** Builds the bare editor, and serves it compressed and cached as Gongni is. */
export async function startBareServer(host: string, caddy: Caddy | null): Promise<BareServer> {
  const outDir = mkdtempSync(join(tmpdir(), 'gongni-bare-'))
  await build({
    configFile: false,
    root: join(import.meta.dirname, 'bare'),
    logLevel: 'error',
    plugins: [precompress()],
    build: { outDir },
  })
  const texts: Uint8Array<ArrayBuffer>[] = []
  const app = new Hono()
    .get('/texts/:index', (c) => c.body(texts[Number(c.req.param('index'))] ?? new Uint8Array()))
    .use('/assets/*', async (c, next) => {
      await next()
      c.header('cache-control', 'max-age=31536000, immutable')
    })
    .use(serveStatic({ root: outDir, precompressed: true }))
  const server = serve({ fetch: app.fetch, hostname: '127.0.0.1', port: 0 })
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const origin = caddy ? await caddy.proxy(port) : `http://${host}:${port}`
  return {
    add: (text) => `${origin}/?text=${texts.push(updateOf(text)) - 1}`,
    [Symbol.asyncDispose]: async () => {
      server.close()
      rmSync(outDir, { recursive: true })
    },
  }
}
