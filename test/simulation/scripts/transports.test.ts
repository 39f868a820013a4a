import { expect, test, vi } from 'vitest'
import { MAX_UPDATE_BYTES } from '#shared/plan/validation/limits.ts'
import { docOf, LINE, lineIn, play, setAsideIn, sessionOf, TRANSPORTS, type } from './stage.ts'

test.each([
  [1006, 0, [300, 600]],
  [1006, 0.5, [450, 900]],
  [1009, 0, [7_500]],
  [1013, 0.5, [11_250]],
])('[P7] close code %i with jitter %d reconnects after %j ms', (code, jitter, waits) =>
  play(async ({ world, ai, open, until }) => {
    const tab = await open(ai)
    vi.spyOn(world.random, 'fraction').mockReturnValue(jitter)
    const times = [world.clock.now]
    for (const connection of tab.link.connections) connection.cut(code)
    ai.setLink('down')
    await until(() => tab.recent.socket.length > waits.length)
    times.push(...tab.recent.socket.slice(1))
    // A refusal takes two milliseconds to come back.
    for (const [index, wait] of waits.entries())
      expect((times[index + 1] ?? 0) - (times[index] ?? 0)).toBeCloseTo(wait, -1)
  }),
)

test('a pasted text too large for one live update goes over a fresh connection, and is not refused', () =>
  play(async ({ ai, open, saved, onServer }) => {
    const tab = await open(ai)
    const large = '长'.repeat(MAX_UPDATE_BYTES / 2)
    type(tab, large)
    await saved(tab)
    expect([onServer() === LINE + large, tab.recent.socket.length, setAsideIn(tab)]).toEqual([true, 2, []])
  }))

test('an unresponsive socket is reported as offline after a timeout', () =>
  play(async ({ ai, open, wait, saved }) => {
    const tab = await open(ai)
    ai.setLink('stalled')
    type(tab, '甲')
    await wait(9_000)
    expect(tab.status).toBe('local')
    await wait(2_000)
    expect(tab.status).toBe('offline')
    ai.setLink(null)
    await saved(tab)
  }))

test.each([
  ['stays silent', 0],
  ['confirms access, but never delivers the text', 1],
])('[W16] falls back to HTTP when a socket opens and %s', (_what, frames) =>
  play(async ({ ai, until, exchanges }) => {
    const tab = ai.openTab()
    let seen = 0
    tab.link.filter = (frame) => (seen++ < frames ? frame : null)
    await until(() => tab.status === 'saved', 40_000)
    expect([lineIn(tab), exchanges() > 0]).toEqual([LINE, true])
  }),
)

test('[W16] polling brings a colleague’s edits, with few requests while idle', () =>
  play(async ({ ai, bo, open, until, wait, exchanges }) => {
    const tab = await open(ai, 'no sockets')
    type(await open(bo), '乙')
    await until(() => lineIn(tab) === `${LINE}乙`, 10_000)
    const before = exchanges()
    await wait(60_000)
    expect(exchanges() - before).toBeGreaterThan(5)
    expect(exchanges() - before).toBeLessThan(20)
  }))

test('[W16][P3] a tab changes to HTTP when sockets get blocked, and back when they work again', () =>
  play(async ({ ai, open, saved, wait, exchanges, onServer }) => {
    const tab = await open(ai)
    type(tab, '甲')
    ai.setLink('no sockets')
    type(tab, '乙')
    await saved(tab)
    expect([onServer(), exchanges() > 0]).toEqual([`${LINE}甲乙`, true])
    ai.setLink(null)
    await wait(20_000)
    const before = exchanges()
    type(tab, '丙')
    await wait(60_000)
    expect([onServer(), exchanges()]).toEqual([`${LINE}甲乙丙`, before])
  }))

test.each(TRANSPORTS)(
  '[W16][W17] over %s, acknowledged updates that the relay has lost are resent',
  (_name, fault) =>
    play(async ({ world: { server }, ai, open, saved, onServer }) => {
      const tab = await open(ai, fault)
      type(tab, '甲')
      await saved(tab)
      server.restore(server.epoch)
      // A deletion has no dependency, so the relay accepts it even without the earlier typing.
      docOf(tab).getXmlFragment('body').delete(3)
      await saved(tab)
      expect([onServer(), server.content.text.split('\n').length, setAsideIn(tab)]).toEqual([
        `${LINE}甲`,
        3,
        [],
      ])
    }),
)

test.each([
  ['a 429', () => Response.json({ refusal: 'too-many' }, { status: 429 })],
  ['a proxy’s page', () => new Response('<h1>Sign in</h1>', { headers: { 'content-type': 'text/html' } })],
  [
    'a malformed response',
    () => new Response(Uint8Array.of(9, 9), { headers: { 'content-type': 'application/octet-stream' } }),
  ],
])('[W16][L1] %s counts as offline, and the edit is sent later', (_what, answer) =>
  play(async ({ ai, open, until, saved, onServer }) => {
    const tab = await open(ai, 'no sockets')
    const { facts } = sessionOf(tab)
    tab.link.proxy = answer
    type(tab, '甲')
    await until(() => !facts.get().connected)
    expect(facts.get().pendingPlaces).toBe(1)
    tab.link.proxy = null
    await saved(tab)
    expect(onServer()).toBe(`${LINE}甲`)
  }),
)

test('[W16] a new event notifies once, not on every exchange', () =>
  play(async ({ world: { server, committee }, ai, open, wait }) => {
    const notified: number[] = []
    sessionOf(await open(ai, 'no sockets')).onRecord((seq) => notified.push(seq))
    await server.chair().comment(committee.plan, '意见')
    await wait(60_000)
    expect(notified).toEqual([1])
  }))

test('[W16] a hidden tab stops polling but still sends its edits', () =>
  play(async ({ ai, bo, open, until, wait, exchanges, onServer }) => {
    const tab = await open(ai, 'no sockets')
    tab.page.document.hidden = true
    await wait(10_000)
    const before = exchanges()
    await wait(60_000)
    expect(exchanges()).toBe(before)
    type(tab, '甲')
    await until(() => onServer() === `${LINE}甲`)
    type(await open(bo), '乙')
    await wait(60_000)
    expect(lineIn(tab)).toBe(`${LINE}甲`)
    tab.page.document.hidden = false
    tab.page.dispatch('visibilitychange')
    await until(() => lineIn(tab) === `${LINE}甲乙`, 500)
  }))
