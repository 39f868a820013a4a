import * as decoding from 'lib0/decoding'
import { expect, test } from 'vitest'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { accessFrame, digestFrame, MESSAGE, readAccess } from '#shared/wire/messages.ts'
import type { Device } from '../browser/device.ts'
import type { Tab } from '../browser/tab.ts'
import { LINE, lineIn, play, setAsideIn, sessionOf, type Stage, TRANSPORTS, type } from './stage.ts'

const DAMAGED = '组织秋游。'
const WRONG_DIGEST = digestFrame(new Uint8Array(32))

const isDigest = (frame: Uint8Array): boolean => frame[0] === MESSAGE.digest
const isReset = (tab: Tab): boolean => tab.session?.resynced.get() === 'diverged'

/** Opens a tab whose text differs from the relay's under the same state vector. */
async function openDamaged({ saved }: Stage, device: Device): Promise<Tab> {
  const tab = device.openTab()
  tab.link.filter = (frame) => {
    const bytes = Buffer.from(frame)
    if (bytes.includes(LINE)) bytes.write(DAMAGED, bytes.indexOf(LINE))
    return bytes
  }
  await saved(tab)
  tab.link.filter = (frame) => frame
  expect(lineIn(tab)).toBe(DAMAGED)
  return tab
}

/** Returns the digests that the tab gets from now on. */
function recordDigests(tab: Tab): Uint8Array[] {
  const digests: Uint8Array[] = []
  tab.link.filter = (frame) => {
    if (isDigest(frame)) digests.push(frame)
    return frame
  }
  return digests
}

test.each([
  ...TRANSPORTS.map(([name, fault]) => [`over ${name}`, fault, null] as const),
  ['without IndexedDB', null, 0] as const,
])(
  '[W17] %s, a diverged text is replaced within ten seconds, and both are kept',
  (_name, fault, withoutStorage) =>
    play(
      async (stage) => {
        const { ai, until, onServer } = stage
        const tab = await openDamaged(stage, ai)
        ai.setLink(fault)
        await until(() => isReset(tab), 10_000)
        await until(() => lineIn(tab) === LINE && setAsideIn(tab).length > 0)
        expect(setAsideIn(tab)).toMatchObject([
          { reason: 'diverged', edits: [{ ours: DAMAGED, theirs: LINE }] },
        ])
        type(tab, '新')
        await until(() => onServer() === `${LINE}新`)
        sessionOf(tab).dismissResync()
        expect(isReset(tab)).toBe(false)
      },
      { withoutStorage },
    ),
)

test('[W17][P3] two tabs with the same diverged text both recover', () =>
  play(async (stage) => {
    const { ai, open, until, wait, onServer } = stage
    const left = await openDamaged(stage, ai)
    await wait(100)
    const right = await open(ai)
    expect(lineIn(right)).toBe(DAMAGED)
    await until(() => [left, right].every((tab) => lineIn(tab) === LINE && setAsideIn(tab).length === 1))
    type(left, '左')
    await until(() => lineIn(right) === `${LINE}左` && onServer() === `${LINE}左`)
  }))

test('[W17] a missed update is fetched without rejecting any edits', () =>
  play(async ({ ai, bo, open, until, wait }) => {
    const tab = await open(ai)
    tab.link.filter = (frame) => (frame[0] === MESSAGE.sync ? null : frame)
    type(await open(bo), '没送到的')
    await wait(1_000)
    expect(lineIn(tab)).toBe(LINE)
    tab.link.filter = (frame) => frame
    await until(() => lineIn(tab) === `${LINE}没送到的`, 70_000)
    expect([isReset(tab), setAsideIn(tab)]).toEqual([false, []])
  }))

test('[W17] digests are not compared while anyone types, and only once in a quiet minute', () =>
  play(async ({ ai, bo, open, wait }) => {
    const [tab, colleague] = [await open(ai), await open(bo)]
    const digests = recordDigests(tab)
    for (let turn = 0; turn < 16; turn++) {
      type(turn < 8 ? tab : colleague, '字')
      await wait(2_000)
    }
    expect(digests).toHaveLength(0)
    await wait(60_000)
    expect(digests).toHaveLength(1)
  }))

test.each(['own', 'a colleague’s'])('[W17] a digest that %s typing has made stale is ignored', (whose) =>
  play(async ({ ai, bo, open, wait }) => {
    const [tab, colleague] = [await open(ai), await open(bo)]
    // The first answer is held back, and takes the place of the first frame after the typing.
    const held: Uint8Array[] = []
    tab.link.filter = (frame) => (isDigest(frame) && held.push(frame) ? null : frame)
    await wait(7_000)
    type(whose === 'own' ? tab : colleague, '快')
    await wait(100)
    expect([held.length, lineIn(tab)]).toEqual([1, `${LINE}快`])
    tab.link.filter = (frame) => (frame[0] === MESSAGE.awareness ? (held.pop() ?? frame) : frame)
    sessionOf(colleague).awareness.setLocalState({})
    await wait(2_000)
    expect([held.length, tab.recent.socket.length]).toEqual([0, 1])
  }),
)

test('[W17] a page of an older schema does not compare, because its editor may drop unknown content', () =>
  play(async ({ ai, wait }) => {
    const tab = ai.openTab()
    let digests = 0
    tab.link.filter = (frame) => {
      if (isDigest(frame)) digests += 1
      if (frame[0] !== MESSAGE.access) return frame
      const access = readAccess(decoding.createDecoder(frame.subarray(1)))
      return accessFrame({ ...access, schema: SCHEMA_VERSION + 1, mayWrite: false })
    }
    await wait(120_000)
    expect([tab.status, digests]).toEqual(['saved', 0])
  }))

test('[W17] a digest that never matches does not cause a resync loop', () =>
  play(async ({ ai, open, until, wait }) => {
    const tab = await open(ai)
    tab.link.filter = (frame) => (isDigest(frame) ? WRONG_DIGEST : frame)
    await until(() => isReset(tab), 60_000)
    const before = tab.recent.socket.length
    await wait(300_000)
    expect(tab.recent.socket.length - before).toBeLessThan(4)
    expect(lineIn(tab)).toBe(LINE)
  }))
