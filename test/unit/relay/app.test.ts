import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { makeApp } from '../../../server/http/app.ts'
import { Relay } from '../../../server/relay/relay.ts'
import { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { PLUGINS } from '../../../server/plugins/index.ts'
import { quietOps } from '../../harness/ops.ts'
import { storeOn } from '../../harness/store.ts'

const URL = 'http://127.0.0.1:9100'
const origins = () => [URL, 'http://localhost:9100']
const now = () => 1
const statusAndBody = async (answer: Response) => [answer.status, await answer.json()]

/** The app with an empty database and a three-file client build, or no build. */
function openApp(built = true) {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-app-'))
  const dist = join(folder, 'dist')
  mkdirSync(join(dist, 'assets'), { recursive: true })
  for (const [file, text] of [
    ['index.html', '<!doctype html>共拟'],
    ['sw.js', 'self'],
    ['assets/main-1a2b.js', 'export {}'],
  ] as const)
    writeFileSync(join(dist, file), text)
  const db = new SqliteConnection(folder)
  const store = storeOn(db)
  const relay = new Relay({
    store: store.forRelay,
    compactor: { compact: () => undefined },
    epoch: 'e',
    now,
    onFault: (cause) => {
      throw cause
    },
  })
  onTestFinished(async () => {
    await relay.close()
    db.close()
    rmSync(folder, { recursive: true })
  })
  const ops = quietOps(store, folder, (cause) => {
    throw cause
  })
  const deps = { store, plugins: PLUGINS, relay, ops, epoch: 'e', now }
  return makeApp({ ...deps, url: () => URL, origins }, built ? dist : null)
}

/** Private, so that no shared proxy keeps a page that it would not renew. */
const PAGE = 'private, max-age=7776000'

test.each([
  ['/', 200, '共拟', PAGE],
  ['/plan/abc', 200, '共拟', PAGE],
  ['/sw.js', 200, 'self', 'no-cache'],
  ['/assets/main-1a2b.js', 200, 'export', 'public, max-age=31536000, immutable'],
  ['/assets/main-0000.js', 404, 'not found', null],
  ['/assets/../gongni.sqlite', 200, '共拟', PAGE],
  ['/%2e%2e/%2e%2e/etc/passwd', 200, '共拟', PAGE],
])('%s answers %i', async (path, status, text, cache) => {
  const answer = await openApp().request(path)
  expect(answer.status).toBe(status)
  expect(await answer.text()).toContain(text)
  expect(answer.headers.get('cache-control')).toBe(cache)
  expect(answer.headers.has('gongni-server')).toBe(true)
})

test.each(['/plan/abc', '/assets/main-1a2b.js'])('[L5] %s is renewed without a body', async (path) => {
  const app = openApp()
  const etag = (await app.request(path)).headers.get('etag') ?? expect.fail('no ETag')
  expect((await app.request(path, { headers: { 'if-none-match': etag } })).status).toBe(304)
  expect((await app.request(path, { headers: { 'if-none-match': '"other"' } })).status).toBe(200)
})

test.each(['/', '/plan/abc', '/sw.js', '/assets/main-1a2b.js'])(
  '%s is resumed only if it is unchanged',
  async (path) => {
    const app = openApp()
    const whole = await app.request(path)
    const text = await whole.text()
    const resume = async (condition: string, range = 'bytes=2-') => {
      const answer = await app.request(path, { headers: { range, 'if-range': condition } })
      return [answer.status, answer.headers.has('content-range'), await answer.text()]
    }
    expect(await resume(whole.headers.get('last-modified') ?? '')).toEqual([206, true, text.slice(2)])
    expect(await resume('"older"')).toEqual([200, false, text])
    expect(await resume('"longer"', 'bytes=999-')).toEqual([200, false, text])
    expect(await resume(new Date(0).toUTCString())).toEqual([200, false, text])
  },
)

test('pages are served with CSP, nosniff and referrer-policy headers', async () => {
  const { headers } = await openApp().request('/')
  const policy = headers.get('content-security-policy') ?? ''
  expect(policy).toContain("default-src 'self'")
  expect(policy).toContain("connect-src 'self' ws://127.0.0.1:9100 ws://localhost:9100")
  expect(policy).not.toMatch(/script-src|unsafe-eval|\*/)
  expect(headers.get('x-content-type-options')).toBe('nosniff')
  expect(headers.get('referrer-policy')).toBe('no-referrer')
})

test('only the app’s page may be framed, and only by the app, also after a renewal', async () => {
  const app = openApp()
  const ancestorsOf = async (path: string, headers = {}): Promise<[number, string | undefined]> => {
    const answer = await app.request(path, { headers })
    const policy = answer.headers.get('content-security-policy') ?? ''
    return [answer.status, /frame-ancestors ([^;]*)/u.exec(policy)?.[1]]
  }
  const etag = (await app.request('/')).headers.get('etag')
  for (const path of ['/', '/plan/abc/table', '/plan/abc?from=groupmessage']) {
    expect(await ancestorsOf(path), path).toEqual([200, "'self'"])
    expect(await ancestorsOf(path, { 'if-none-match': etag }), path).toEqual([304, "'self'"])
  }
  for (const path of [
    '/api/me',
    '/healthz',
    '/public/abc',
    '/sw.js',
    '/assets/main-1a2b.js',
    '/assets/old.js',
  ])
    expect((await ancestorsOf(path))[1], path).toBe("'none'")
})

test('without a built client the API still answers, and a page says what to do', async () => {
  const app = openApp(false)
  expect((await app.request('/api/me')).status).toBe(401)
  const page = await app.request('/')
  expect([page.status, await page.text()]).toEqual([404, expect.stringContaining('npm run build')])
})

test('[W12] socket upgrades are refused for a foreign origin, no session or an unknown path', async () => {
  const app = openApp()
  const path = `/sync/text/${'p'.repeat(22)}`
  const upgrade = (headers: Record<string, string>) =>
    app.request(path, { headers: { upgrade: 'websocket', ...headers } })
  const foreign = { refusal: 'foreign-origin' }
  expect(await statusAndBody(await upgrade({}))).toEqual([403, foreign])
  expect(await statusAndBody(await upgrade({ origin: 'null' }))).toEqual([403, foreign])
  expect(await statusAndBody(await upgrade({ origin: 'http://127.0.0.1:9101' }))).toEqual([403, foreign])
  expect(await statusAndBody(await upgrade({ origin: URL }))).toEqual([401, { refusal: 'signed-out' }])
  expect(await statusAndBody(await app.request('/sync/other'))).toEqual([404, { refusal: 'not-found' }])
})
